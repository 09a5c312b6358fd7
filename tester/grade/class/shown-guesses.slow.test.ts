/** No cell rests on a guess that the instructor wasn't shown, or contradicts the export that was just read. */
import { join } from "node:path";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { LocalExecutor } from "../execute/local";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { labWith, testWith } from "../grade.fixture";
import { noListener } from "../listener";
import { adjustClass } from "./adjust-class";
import { gradeClass } from "./grade-class";
import type { GradeOptions } from "./resolve-options";

jest.spyOn(LocalExecutor.prototype, "execute").mockImplementation(async (_, { lab, tests: [{ name, points }] }) => {
  const seeds = { seedsPlanned: 1, seedsRun: 1, seedsPassed: 1 };
  return {
    result: labWith([testWith({ scenario: name, points, earned: points, ...seeds })], { lab }),
    cost: { cpuMs: 0, wallMs: 0, attempts: 1 },
  };
});

const LATE = { due: "2026-12-07 23:59", latePenalty: 10 };

/** Returns a course in which each of these submissions earns 3 points in Lab 2A. */
function courseWith(names: readonly string[], files: Record<string, string>) {
  const programs = names.map((name) => [`class/${name}/raft.ts`, `export class Raft {} // ${name}`]);
  const root = folderWith({ ...Object.fromEntries(programs), ...files });
  const [out, gradebook, roster] = ["out", "book.csv", "roster.csv"].map((name) => join(root, name));
  const hear = jest.fn();
  const listener = { ...noListener, note: hear, result: hear };
  const usual = { out, gradebook, ...("roster.csv" in files && { roster }), labs: ["2a/lone-server"], seeds: 1 };
  const machine = { env: {}, jobs: 1, timeoutMs: 600_000, confined: { confinement: UNCONFINED } };
  const output = (name: string): string => filesIn(out)[name];
  return {
    root,
    output,
    grade: (options: Partial<GradeOptions> = {}) =>
      gradeClass(join(root, "class"), { ...usual, ...machine, timelines: "none", ...options }, listener),
    adjust(exported?: string): void {
      if (exported !== undefined) put(root, { "book.csv": exported });
      adjustClass({ out, env: {}, ...(exported !== undefined && { gradebook }) }, listener);
    },
    rows: () => output("gradebook.csv").trim().split("\n").slice(1),
    said: () => hear.mock.calls.join("\n"),
  };
}

test("the report names everyone who gets a teammate's grade, and a doubtful team heads its warnings", async () => {
  const teams = [..."abcdefghijkl"];
  const rows = teams.map((team) => `${team}1,Mon,${team},\n${team}2,${team === "l" ? "Tue" : "Mon"},${team},\n`);
  const authors = teams.map((team) => `${team}1`);
  const course = courseWith(authors, { "book.csv": `login,section,team,grade\n${rows.join("")}` });
  await course.grade({
    confined: { confinement: UNCONFINED, notice: "All is well.\nNode lacks b.", routineNotice: "All is well." },
  });
  const report = course.output("report.html");
  for (const team of teams) expect(report).toContain(`gives the grade of ${team}1 to ${team}2.`);
  expect(report).toMatch(/warned about: \d+<\/b><\/summary>\s*<ul>\s*<li>Check these teams.*--match l1=l1\+l2/);
  expect([report.includes("All is well."), report.includes("Node lacks b.")]).toEqual([false, true]);
  expect(course.said()).toMatch(/and 2 more[^]*24 of 24 rows filled in/);
  expect(course.output("grades.csv")).toContain("a1,,,a1 + a2,");
  await course.grade({ match: ["l1=l1+l2"] });
  expect(course.output("report.html")).not.toContain("Check these teams");
});

describe("a new export without the class folder", () => {
  const BOOK = `login,team,submitted,extension,grade
ann,x,2026-12-09 10:00,,
bob,x,,,
cyd,,2026-12-07 10:00,,
`;
  const loginsIn = (rows: string[]): string => rows.map((row) => row.split(",")[0]).join();

  test.each([
    ["bob,x,,,", "bob,x,,3,", LATE, "cyd", "ann shares a grade with bob, whose extension has changed"],
    ["12-07 10", "12-11 10", LATE, "ann,bob", "cyd has another submission time"],
    ["12-07 10", "12-11 10", {}, "ann,bob", "cyd has another submission time"],
    ["bob,x", "bob,y", {}, "cyd", "bob has another team"],
  ])("leaves out whoever the change from %j to %j concerns", async (from, to, rules, kept, words) => {
    const course = courseWith(["ann", "cyd"], { "book.csv": BOOK });
    await course.grade(rules);
    course.adjust(BOOK.replace(from, to));
    expect([loginsIn(course.rows()), course.said()]).toEqual([kept, expect.stringContaining(words)]);
    course.adjust();
    expect(loginsIn(course.rows())).toBe(kept);
    course.adjust(BOOK);
    expect(loginsIn(course.rows())).toBe("ann,bob,cyd");
  });

  test("leaves out a student with a new extension in Moodle's status, until the class is graded again", async () => {
    const sheet = (status: string): string =>
      `Identifier,Username,Status,Grade,Last modified (submission)\nParticipant 7,ann,${status},,2026-12-09 10:00\n`;
    const course = courseWith(["ann"], { "book.csv": sheet("Submitted") });
    await course.grade(LATE);
    course.adjust(sheet("Submitted - Graded"));
    expect(course.rows()).toHaveLength(1);
    course.adjust(sheet("Submitted - Extension granted until: 10 December 2026 23:59"));
    expect(course.rows()).toEqual([]);
    await course.grade(LATE);
    expect(course.rows()).toEqual([expect.stringMatching(/,3$/)]);
  });

  test("is checked against the late days if the grading read no export", async () => {
    const course = courseWith(["ann", "cyd"], { "roster.csv": BOOK });
    await course.grade({ ...LATE, gradebook: undefined! });
    course.adjust(BOOK.replace("12-07 10", "12-11 10"));
    expect(loginsIn(course.rows())).toBe("ann,bob");
  });
});

test.each([
  ["Lab 2 (1),Lab 2A design doc (2)", true],
  ["Quiz 2A (2)", true],
  ["Lab 2 (1),Raft Lab 2 Part A (2)", false],
])("among the columns %s, the one that is filled in is a guess: %s", async (columns, isGuess) => {
  const course = courseWith(["ann"], { "book.csv": `login,${columns}\nann,\n` });
  await course.grade();
  expect(course.said().includes("is the right column")).toBe(isGuess);
});

test("an excused lab part keeps its cell, and takes no share of added points", async () => {
  const course = courseWith(["ann"], {
    "book.csv": "login,Lab 2A (1),Lab 2B (2)\nann,,EX\n",
    "out/adjustments.csv": "student,add,reason\nann,1,Bonus\n",
  });
  await course.grade({ labs: ["2a/lone-server", "2b/even-cluster"] });
  expect(course.rows()).toEqual(["ann,4,EX"]);
  expect(course.said()).toContain('ann is excused, so the cell in "Lab 2B (2)" stays');
  expect(course.said()).not.toContain("left out");
});

test("a pair has no grade and no page to send while one of them has a second submission", async () => {
  const course = courseWith(["ann + bob"], { "book.csv": "login,grade\nann,\nbob,\n" });
  await course.grade();
  put(course.root, { "class/ann/raft.ts": "export class Raft {}" });
  await course.grade();
  expect(course.rows()).toEqual([]);
  expect(course.said()).not.toContain("Send these pages");
  await course.grade({ match: ["ann + bob=bob"] });
  expect(course.rows()).toEqual(["ann,3", "bob,3"]);
});

test("an adjustment may name an entry of the ledger", async () => {
  const course = courseWith([], {
    "class/lee_12_901_raft.ts": "export class Raft {}",
    "book.csv": "Student,ID,SIS Login ID,Raft (1)\nLee,12,kl,\n",
    "out/adjustments.csv": "student,add,reason\nlee_12_901_raft.ts,-1,Style\n",
  });
  await course.grade();
  course.adjust();
  expect(course.rows()).toEqual(["Lee,12,kl,2"]);
});

test("no message names a namesake without her login", async () => {
  const course = courseWith(["Wei Wang"], { "book.csv": "name,login,grade\nWei Wang,w1,\nWei Wang,w2,\n" });
  await course.grade();
  expect(course.said()).toContain("may belong to Wei Wang (w1) or Wei Wang (w2).");
  expect(course.said()).toContain("If it belongs to Wei Wang (w2),");
});

test("a withdrawn cell is emptied until an export shows that its points are gone", async () => {
  const book = (cell: string): string => `login,grade\nann,${cell}\nbob,\n`;
  const course = courseWith(["work"], { "book.csv": book("") });
  await course.grade({ match: ["work=ann"] });
  course.adjust(book("3"));
  await course.grade({ match: ["work=bob"] });
  course.adjust();
  expect(course.rows()).toEqual(["ann,", "bob,3"]);
  for (const cell of ["", "1"]) {
    course.adjust(book(cell));
    expect(course.rows()).toEqual(["bob,3"]);
  }
});

test("a page is to be sent to its student's new login, because the old one may be someone else's", async () => {
  const course = courseWith(["ann"], { "book.csv": "name,id,login,grade\nAnn Lee,701,ann,\n" });
  await course.grade();
  put(course.root, { "out/adjustments.csv": "student,add,reason\n701,1,Bonus\n" });
  course.adjust("name,id,login,grade\nAnn Lee,701,king,\n");
  expect(course.said()).toContain("index.html, to Ann Lee (king)");
});
