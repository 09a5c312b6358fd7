import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { matchSubmission } from "../students/match/owners";
import {
  FAILED_TEST,
  FAULT_LAB,
  gradeWith,
  labWith,
  REJECTED_LAB,
  testWith,
  THREW_TEST,
  UNKNOWN_TEST,
} from "../grade.fixture";
import { forStudents } from "../hidden";
import { countUnmatchedLines, huntGrade, parseNamedRule } from "./hunt-grade";
import { Roster } from "../roster/roster";
import { assignExercises, rosterFromKey, type Exercise } from "./hunt-key";
import type { Grade, LabGrade } from "../result";

const PROGRAM = `import { sleep } from "raftlab";
export class Raft {
  start(): number {
    void sleep(1);
    return 1;
  }
}
`;

const EXERCISE: Exercise = {
  student: { name: "", id: "", login: "ada", section: "" },
  folder: "ada",
  program: PROGRAM,
  bug: "votes-twice",
  sin: "It votes twice.",
  rules: ["vote-kept-in-its-term", "one-vote-a-term"],
  token: "2a/initial-election/1",
};

let impl: string;
beforeEach(() => (impl = mkdtempSync(join(tmpdir(), "raftlab-hunt-"))));
afterEach(() => rmSync(impl, { recursive: true }));

const write = (file: string, text: string): void => writeFileSync(join(impl, file), text);

test.each([
  [`export const rule = "one-vote-a-term";`, "one-vote-a-term"],
  [`export const rule: string = 'One vote a term ';`, "one-vote-a-term"],
  [`/** such as "applied-once-in-order" */\nexport const rule = "";`, undefined],
  ["", undefined],
])("an answer is parsed leniently: %s", (answer, rule) => expect(parseNamedRule(answer)).toBe(rule));

describe("counting changed lines", () => {
  test("formatting, comments, types and unimported files don't count", () => {
    write(
      "raft.ts",
      `// mine\n${PROGRAM.replace("start(): number {", "start()\n  {").replace("return 1", "return (1)")}`,
    );
    write("notes.ts", "export const notes = [1, 2, 3];\n");
    expect(countUnmatchedLines(PROGRAM, impl)).toBe(0);
  });

  test("wrapping a call, an object or a list doesn't count", () => {
    const before = `${PROGRAM}console.log(1, { a: 1, b: [2, 3] });\n`;
    write("raft.ts", `${PROGRAM}console.log(\n1,\n{\n/* first */\na: 1,\nb: [\n2,\n3,\n],\n},\n);\n`);
    expect(countUnmatchedLines(before, impl)).toBe(0);
  });

  test("moved lines don't count, but a second copy of a line does", () => {
    const calls = Array.from({ length: 30 }, (_, i) => `console.log(${i});\n`);
    write("raft.ts", calls.toReversed().join("") + PROGRAM);
    expect(countUnmatchedLines(PROGRAM + calls.join(""), impl)).toBe(0);
    write("raft.ts", PROGRAM + calls[0] + calls[0]);
    expect(countUnmatchedLines(PROGRAM + calls[0], impl)).toBe(1);
  });

  test("changed, added and removed lines count, including in imported files", () => {
    write("raft.ts", PROGRAM.replace("return 1", "return 2"));
    expect(countUnmatchedLines(PROGRAM, impl)).toBe(1);
    write("raft.ts", PROGRAM.replace("    void sleep(1);\n", ""));
    expect(countUnmatchedLines(PROGRAM, impl)).toBeGreaterThanOrEqual(1);
    write("own.ts", `export class Raft {\n${"  x = 1;\n".repeat(30)}}\n`);
    write("raft.ts", `export { Raft } from "./own";\n`);
    expect(countUnmatchedLines(PROGRAM, impl)).toBeGreaterThanOrEqual(30);
  });
});

describe("points", () => {
  const earned = (lab: LabGrade, exercise: Exercise | undefined = EXERCISE): LabGrade["tests"] =>
    huntGrade(gradeWith([lab]), exercise, impl).labs[0].tests;

  beforeEach(() => {
    write("raft.ts", PROGRAM.replace("return 1", "return 2"));
    write("hunt.ts", `export const rule = "one-vote-a-term";`);
  });

  test("full points for a passing program and naming any rule that the bug broke", () => {
    const grade: Grade = huntGrade(gradeWith([labWith([testWith()])]), EXERCISE, impl);
    expect(grade.labs[0]).toMatchObject({ lab: "2a", status: "graded", points: 100, earned: 100 });
  });

  test("no points for a fix that fails a test, and the test is shown", () => {
    const [fix, rule] = earned(labWith([testWith(), FAILED_TEST]));
    expect(fix).toMatchObject({ earned: 0, verdict: "fail", failure: FAILED_TEST.failure });
    expect(fix.note).toBe("1 of 2 tests don't pass.");
    expect(rule.earned).toBe(30);
  });

  test("the student sees the failed run of her own seed, but never that of a hidden test", () => {
    const seen = (test: typeof THREW_TEST) =>
      forStudents(huntGrade(gradeWith([labWith([test], { hasOwnSeeds: true })]), EXERCISE, impl)).labs[0].tests[0]
        .failure;
    expect(seen(THREW_TEST)).toEqual(THREW_TEST.failure);
    expect(seen({ ...THREW_TEST, hidden: true })).toBeUndefined();
  });

  test("no points for a different program, even a correct one", () => {
    write("raft.ts", `export class Raft {\n${Array.from({ length: 40 }, (_, i) => `  x${i} = 1;\n`).join("")}}\n`);
    expect(earned(labWith([testWith()]))[0]).toMatchObject({ earned: 0, verdict: "fail", failure: undefined });
  });

  test("no points for naming the wrong rule, and the student is told the right one", () => {
    write("hunt.ts", `export const rule = "majority-elects";`);
    expect(earned(labWith([testWith()]))[1]).toMatchObject({
      earned: 0,
      verdict: "fail",
      note: "You named majority-elects. The program broke vote-kept-in-its-term: It votes twice.",
    });
  });

  test("no verdict if a test has no verdict", () => {
    expect(earned(labWith([testWith(), UNKNOWN_TEST]))[0]).toMatchObject({ verdict: "unknown", earned: 0 });
  });

  test("rejections and faults pass through unchanged, and a student with no exercise gets no points", () => {
    expect(huntGrade(gradeWith([REJECTED_LAB]), EXERCISE, impl).labs[0]).toEqual(REJECTED_LAB);
    expect(huntGrade(gradeWith([FAULT_LAB]), undefined, impl).labs[0]).toEqual(FAULT_LAB);
    expect(huntGrade(gradeWith([labWith([testWith()])]), undefined, impl).labs[0]).toMatchObject({
      status: "rejected",
      earned: 0,
      tests: [],
    });
  });
});

test("a submission's owner is found by name, number or login", () => {
  const bob = { ...EXERCISE, student: { name: "Bob B", id: "7", login: "bb1", section: "" }, folder: "bb1" };
  const key = { format: "raftlab/hunt/1" as const, lab: "2a", salt: "", exercises: [EXERCISE, bob] };
  const roster = rosterFromKey(key);
  const exercises = assignExercises(roster.students, key);
  const found = ["ada", "bbob", "bb1", "7", "eve"].map(
    (name) => exercises.get(matchSubmission(roster.directory, name).owners[0])?.folder,
  );
  expect(found).toEqual(["ada", "bb1", "bb1", "bb1", undefined]);
});

test("a new namesake doesn't get a classmate's exercise", () => {
  const first = { ...EXERCISE, student: { name: "Kim Lee", id: "", login: "kim", section: "" } };
  const key = { format: "raftlab/hunt/1" as const, lab: "2a", salt: "", exercises: [first] };
  const { students } = new Roster("name,id,login\nKim Lee,8,\nKim Lee,7,kim");
  expect([...assignExercises(students, key).keys()].map(({ id }) => id)).toEqual(["7"]);
});
