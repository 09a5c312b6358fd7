/** Tests that each input of the stage reaches the grades. */
import type { Adjustments } from "../students/adjustments/adjustments-file";
import { gradeOf, labWith, provenanceWith, testWith } from "../grade.fixture";
import type { GradesFile } from "../result";
import { Roster } from "../roster/roster";
import { computeGrades } from "./grades";
import { sheetOf } from "../sheet";
import { tableOf } from "../students/table.fixture";

const NAMES = ["ada", "bob"];

/** Grades two teammates who each handed in files with these hashes, one day late. */
function gradeTeammates(
  hashes: string[],
  options: Partial<Parameters<typeof computeGrades>[1]> = {},
  adjustments: Adjustments = new Map(),
): GradesFile {
  const submissions = NAMES.map((name) => ({ name, path: name, isLate: false, submittedAtMs: 1 }));
  const roster = new Roster("login,team\nada,red\nbob,red\ncy,\n");
  const ledger = { submissions, rows: [], waiting: new Map(), table: tableOf(roster) };
  const provenance = provenanceWith([], { submissions: NAMES.map((name, i) => ({ name, hash: hashes[i] })) });
  return computeGrades(
    { ledger, stagedSubmissions: [], tested: NAMES.map((name) => gradeOf(name)), provenance },
    { worth: {}, late: { percentADay: 0 }, ...options },
    adjustments,
  ).value.graded;
}

test("the assignment's own judgment is weighted, reduced for lateness, and adjusted", () => {
  const file = gradeTeammates(
    ["a", "a"],
    {
      hunt: { judged: (tested) => tested.map((grade) => ({ ...grade, labs: [labWith([testWith({ earned: 10 })])] })) },
      worth: { "2a": 200 },
      late: { dueMs: 0, percentADay: 10 },
    },
    new Map([["bob", [{ kind: "add", points: 5, reason: "" }]]]),
  );
  expect(file.grades.map((grade) => sheetOf(grade).earned)).toEqual([18, 23]);
  expect(file).toMatchObject({ format: "raftlab/grades/1", absent: [{ login: "cy" }] });
});

test("teammates' copies count as two submissions only if their files differ", () => {
  const counts = (...hashes: string[]) =>
    gradeTeammates(hashes).grades[0].students?.map(({ submissions = 1 }) => submissions);
  expect([counts("a", "a"), counts("a", "b")]).toEqual([[1], [2, 2]]);
});
