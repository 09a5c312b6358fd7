import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { attributeGrades, type Attributed } from "../students/attribution";
import { latenessOf } from "../time/deadline";
import { deadlineInWords, lateRuleFrom } from "../rules";
import { reportMatchRemarks, reportMatchProblems } from "../students/report-matches";
import { readTable, loadRoster } from "./roster-options";
import { zoneNamed } from "../time/zone";
import { gradeOf } from "../grade.fixture";
import { noListener } from "../listener";
import { CANVAS } from "../platforms/canvas/canvas";

let file: string;
beforeEach(() => void (file = join(mkdtempSync(join(tmpdir(), "roster-")), "class.csv")));
afterEach(() => rmSync(dirname(file), { recursive: true }));

let said: string[];
const hear = (sentence: string): void => void said.push(sentence);
const listener = { ...noListener, note: hear, result: hear };
beforeEach(() => void (said = []));

const ASKED = { due: "2026-12-07 23:59", latePenalty: 10 };

test("an ambiguous cell stops the command with its file, row and value, unless the option resolves it", () => {
  writeFileSync(file, "login,submitted\nal1,\ngh2,11/12/2026 10:00\n");
  expect(() => loadRoster(file, lateRuleFrom(ASKED), listener)).toThrow(
    `${file}, cell B3 ("submitted"): "11/12/2026 10:00" could be 11 December or 12 November: add --date-order`,
  );
  const { students } = loadRoster(file, lateRuleFrom({ ...ASKED, dateOrder: "day-first" }), listener)!;
  expect(students[1].submittedAtMs).toBe(new Date(2026, 11, 11, 10).getTime());
});

test.each([
  ["2026-12-07 23:59", "2026-12-07T23:59:59", undefined],
  ["Dec 7, 2026 11:59 PM", "2026-12-07T23:59:30", undefined],
  ["2026-12-07 23:59", "2026-12-08T00:00:00", 1],
  ["2026-12-07 23:59", "2026-12-08T23:59:30", 1],
  ["2026-12-07 23:59:00", "2026-12-07T23:59:01", 1],
])("with the deadline %s, the late days of %s are %s", (due, time, days) => {
  const submitted = { isLate: false, extension: "", submittedAtMs: new Date(time).getTime() };
  expect(latenessOf(submitted, lateRuleFrom({ ...ASKED, due }))?.days).toBe(days);
});

test("times and late days use the class's time zone, not the machine's", () => {
  // Chicago's clocks go back on November 1, so the first late day has 25 hours. In that zone, CST is unambiguous.
  const late = lateRuleFrom({ ...ASKED, due: "2026-10-31 23:59" }, zoneNamed("America/Chicago"));
  writeFileSync(
    file,
    "login,submitted,extension\na,2026-11-01 23:30,\nb,2026-11-02 00:30 CST,\nc,2026-11-01 23:30,1\n",
  );
  const { students } = loadRoster(file, late, listener)!;
  expect(late.dueMs).toBe(Date.UTC(2026, 10, 1, 4, 59, 59));
  expect(students[0].submittedAtMs).toBe(Date.UTC(2026, 10, 2, 5, 30));
  expect(students.map((each) => latenessOf({ ...each, isLate: false }, late)?.days)).toEqual([1, 2, undefined]);
  expect(said).toContain("  Times without a zone are read in America/Chicago.");
});

test.each([
  ["CST-8", 8],
  ["EST5", -5],
  ["UTC+3", -3],
  ["posix/Asia/Tokyo", 9],
])("a folder that was graded with TZ=%s keeps that zone on another machine", (name, hoursEast) => {
  expect(lateRuleFrom(ASKED, zoneNamed(name)).dueMs).toBe(Date.UTC(2026, 11, 7, 23 - hoursEast, 59, 59));
});

test("the command says what it read, who has two submissions, and whose time is unknown", () => {
  writeFileSync(file, Buffer.from("Systems 2026\nname;login;room\nZo\xeb Lee;zl1;4\n", "latin1"));
  const late = lateRuleFrom({ ...ASKED, latePenalty: 0 });
  const held = ["zl1", "Zoë Lee"].map((name) => ({ name, path: name, isLate: false }));
  const attributed = attributeGrades([], held, { late, roster: loadRoster(file, late, listener) });
  for (const tell of [reportMatchProblems, reportMatchRemarks]) tell(attributed, listener);
  expect(said).toEqual([
    expect.stringMatching(/^Roster .+class\.csv: 1 student\.$/),
    '  Columns used: "name", "login".',
    '  Columns ignored: "room".',
    '  Rows skipped: "Systems 2026".',
    "In the roster:",
    expect.stringContaining("was read as Windows-1252"),
    "Zoë Lee has two submissions, so there is no grade: zl1; Zoë Lee.",
    `Add --match "NAME=" for each submission that doesn't count, and run the command again.`,
    'These submissions have no "submitted" time, so no late days are counted: zl1; Zoë Lee.',
  ]);
});

test("a penalty needs a deadline, which is read in the given date order", () => {
  expect(lateRuleFrom({})).toEqual({ percentADay: 0 });
  expect(() => lateRuleFrom({ latePenalty: 1 })).toThrow(/needs a deadline.* add --due\..* set --late-penalty to 0/);
  expect(() => lateRuleFrom({ due: "soon" })).toThrow("--due takes a time");
  const late = lateRuleFrom({ ...ASKED, due: "07/12/2026 23:59", dateOrder: "day-first" });
  expect(late).toMatchObject({ dueMs: lateRuleFrom(ASKED).dueMs, percentADay: 10 });
});

test("a roster is optional, but a file that isn't one is refused", () => {
  expect(loadRoster(undefined, {}, listener)).toBeUndefined();
  writeFileSync(file, "room,floor\n4,1\n");
  expect(() => loadRoster(file, {}, listener)).toThrow(`${file} can't be used as a roster`);
});

const [ADA, BOB] = ["Ada", "Bob"].map((name) => ({ name, id: "", login: "", section: "" }));

test.each<[Partial<Attributed>, string[]]>([
  [{}, []],
  [
    { undecided: new Map([["x", ["Whose?", "Bob's?"]]]), strangers: ["x"] },
    ["match no student: x.", "Whose?", "  Bob's?"],
  ],
  [{ strangers: ["x"] }, ["match no student: x.", "add --match"]],
  [{ sharingTeams: ["x"] }, [`one member's submission counts for all: "x".`]],
  [{ offRoster: [ADA, BOB] }, ["aren't on the roster: Ada; Bob."]],
  [
    { doubles: [ADA, BOB].map((student) => ({ student, submissions: ["x", "y", "z"], isByTeam: student === BOB })) },
    ["Ada has 3 submissions", "Bob has 3 submissions", "Add --match", "A team shares one submission"],
  ],
])("finding %# about the roster is reported by itself", (found, lines) => {
  for (const tell of [reportMatchProblems, reportMatchRemarks])
    tell({ ...attributeGrades([], [], { late: lateRuleFrom({}) }), ...found }, listener);
  expect(said).toEqual(lines.map((words): unknown => expect.stringContaining(words)));
});

test("a table in UTF-8 gets no warning, and isn't blamed for an error in the kit", () => {
  writeFileSync(file, "login\nada\n");
  expect(readTable(file, "roster", () => ({ summary: [] })).cautions).toEqual([]);
  const broken = (): never => {
    throw new TypeError("a bug");
  };
  expect(() => readTable(file, "roster", broken)).toThrow(/^a bug$/);
});

test("the command states the deadline with its zone, and the penalty", () => {
  expect(deadlineInWords({ ...ASKED, timeZone: "Asia/Tokyo" })).toBe(
    "The work is due 7 December 2026, 23:59:59 +09:00 (Asia/Tokyo), with a penalty of 10% a day.",
  );
});

test("a late time is reported if Canvas didn't mark the upload as late", () => {
  writeFileSync(file, "login,submitted\nada,2026-12-08 10:00\n");
  const late = lateRuleFrom(ASKED);
  const held = [{ name: "ada", path: "ada", isLate: false, platform: CANVAS }];
  const { grades } = attributeGrades([gradeOf("ada")], held, { late, roster: loadRoster(file, late, listener) });
  expect(grades).toMatchObject([
    { lateness: { days: 1 }, timeDispute: "counts as 1 day late, but is on time by the download" },
  ]);
});
