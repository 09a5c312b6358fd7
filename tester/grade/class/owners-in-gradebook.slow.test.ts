/** Uses a roster and a gradebook together: information from either one helps to match a submission in the other. */
import { join } from "node:path";
import { ClassList } from "../folder/class-list";
import { folderWith } from "../folder/files.fixture";
import { gradeOf, labWith, testWith } from "../grade.fixture";
import { noListener } from "../listener";
import { attribute } from "../roster/attribution";
import { Roster } from "../roster/roster";
import { lateRuleFrom } from "../rules";
import { tellRoster } from "../roster/roster-options";
import { filledGradebook, withGradebook } from "./gradebook-file";

const gradebook = join(
  folderWith({
    "book.csv": `Student,ID,SIS User ID,SIS Login ID,Raft (17)
"Lee, Kim",53,203,kl1,
"Lee, Kim",54,204,kl2,
`,
  }),
  "book.csv",
);

const FIRST = "Kim Lee,203,kl1,2026-12-09 10:00\n";
const BOTH = `${FIRST}Kim Lee,204,kl2,\n`;

/**
 * Grades a submission with 20 points. Returns the cells of two students with the same name, and the command's messages.
 */
function gradeIntoGradebook(name: string, rows: string, { match = "", gradebookMatch = "", latePenalty = 10 } = {}) {
  const late = lateRuleFrom({ due: "2026-12-07 23:59", latePenalty });
  const roster = new Roster(`name,id,login,submitted\n${rows}`, late);
  const asked = { gradebook, gradebookMatch: gradebookMatch ? [`${name}=${gradebookMatch}`] : [] };
  const handedIn = { name, path: name, isLate: false, platform: "Canvas" as const, confirmed: match || undefined };
  const held = withGradebook([handedIn], asked, noListener);
  const attributed = attribute([gradeOf(name, [labWith([testWith()])])], held, { late, roster });
  const said: string[] = [];
  tellRoster(attributed, { ...noListener, result: (text) => void said.push(text) });
  const known = { held, hasLateRoster: late.percentADay > 0, undecided: [...attributed.undecided.keys()] };
  const { csv, notes, guesses } = filledGradebook(gradebook, attributed.grades, { ...asked, ...known });
  const cells = csv
    .split("\n")
    .slice(1, 3)
    .map((row) => row.split(",").at(-1));
  return { cells, said: [...said, ...notes, ...guesses].join("\n") };
}

test("an id found only in the gradebook takes priority over a matching name in the roster", () => {
  const { cells, said } = gradeIntoGradebook("leekim_54", FIRST, { latePenalty: 0 });
  expect(cells).toEqual(["", "20"]);
  expect(said).toContain("goes to nobody, because the gradebook lists it under Lee, Kim (kl2)");
  expect(said).not.toContain("To confirm it");
});

test("a gradebook row links a submission to the roster student and their late days", () => {
  expect(gradeIntoGradebook("leekim_53", BOTH)).toEqual({
    cells: ["16", ""],
    said: expect.not.stringContaining("goes to"),
  });
});

test("no cell is filled if the roster and gradebook give the same id to different students", () => {
  const { cells, said } = gradeIntoGradebook("leekim_54", "Kim Lee,54,kl1,\n");
  expect(cells).toEqual(["", ""]);
  expect(said).toContain("its id belongs to Lee, Kim (kl2), but the roster assigns it to Kim Lee (kl1)");
});

test("a possibly late grade with no roster match is withheld, even if the instructor confirms the student", () => {
  const rows = "Bo Ek,1,bo,\n";
  expect(gradeIntoGradebook("leekim_54", rows)).toEqual({
    cells: ["", ""],
    said: expect.stringContaining("may have been late"),
  });
  expect(gradeIntoGradebook("leekim_54", rows, { gradebookMatch: "kl2" })).toEqual({
    cells: ["", ""],
    said: expect.stringContaining("may have been late"),
  });
});

test.each([
  ["work", "kl1", BOTH, ["16", ""]],
  ["work", "kl1+kl2", BOTH, ["16", "16"]],
  ["kim", "kl1", "Kim Lee,999,kim,2026-12-09 10:00\n", ["16", ""]],
])("--gradebook-match %s=%s charges the late days on the roster", (name, gradebookMatch, rows, cells) => {
  expect(gradeIntoGradebook(name, rows, { gradebookMatch }).cells).toEqual(cells);
});

test.each([
  ["leekim_54", { match: "kl1" }, "16"],
  ["leekim_54", { gradebookMatch: "kl1" }, "16"],
  ["kl2", { match: "kl1" }, "16"],
])("%s with %j contradicts an id, and the command says so", (name, options, cell) => {
  const { cells, said } = gradeIntoGradebook(name, BOTH, options);
  expect(cells).toEqual([cell, ""]);
  expect(said).toMatch(/is credited to .* \(kl1\), although its id or login belongs to .* \(kl2\)\./);
});

test("a suggested student isn't reported as having no submission, and only one hint is printed", () => {
  const { said } = gradeIntoGradebook("kim-work", FIRST);
  expect(said).toContain("add --match kim-work=kl1");
  expect(said).not.toMatch(/submitted nothing|--gradebook-match/);
});

test("warns about a typed name that is one student's login and another's name", () => {
  const lin = { name: "Lin Ing", id: "", login: "li" };
  const li = { name: "Li", id: "", login: "l11" };
  const list = new ClassList([{ submission: "Li", students: [lin] }], [li]);
  expect(["Li", "Lin Ing"].flatMap((name) => list.cautionFor(name))).toEqual([
    '"Li" selects the submission of Lin Ing (li), not that of Li (l11).',
  ]);
});

test.each([
  ["kl1", "kl1", 2],
  ["kl1", "unlisted", 2],
  ["", "kl1", 0],
])("--gradebook-match work=%s, for the team of %s and kl2, fills %i cells", (who, first, count) => {
  const students = [first, "kl2"].map((login) => ({ name: "", id: "", login, section: "" }));
  const grade = { ...gradeOf("work", [labWith([testWith()])]), students };
  const { csv } = filledGradebook(gradebook, [grade], { gradebookMatch: [`work=${who}`] });
  expect(csv.match(/,20$/gm) ?? []).toHaveLength(count);
});
