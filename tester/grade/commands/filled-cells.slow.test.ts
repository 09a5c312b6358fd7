/** Which cells a command fills in, and what it says about teams, columns and exports. */
import { join } from "node:path";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { LocalExecutor } from "../execute/local";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { labWith, testWith } from "../grade.fixture";
import { noListener } from "../listener";
import { adjustClass } from "./adjust-class";
import { gradeClass } from "./grade-class";
import type { GradeOptions } from "../class/resolve-options";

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

test("the command names the teams that share a grade, and the report has only an unusual notice of the sandbox", async () => {
  const course = courseWith(["a1", "b1"], { "book.csv": "login,team,grade\na1,a,\na2,a,\nb1,b,\nb2,b,\n" });
  await course.grade({
    confined: { confinement: UNCONFINED, notice: "All is well.\nNode lacks b.", routineNotice: "All is well." },
  });
  const report = course.output("report.html");
  expect(course.said()).toContain('submission counts for all: "a", "b"');
  expect([report.includes("All is well."), report.includes("Node lacks b.")]).toEqual([false, true]);
  expect(course.rows()).toHaveLength(4);
  expect(course.output("grades.csv")).toContain("a1,,,a1 + a2,");
});

describe("a new export without the class folder", () => {
  const BOOK = `login,team,submitted,extension,grade
ann,x,2026-12-09 10:00,,
bob,x,,,
cyd,,2026-12-07 10:00,,
`;
  const pointsIn = (rows: string[]): string => rows.map((row) => row.split(",").at(-1)).join();

  test.each([
    ["bob,x,,,", "bob,x,,3,", "3,3,3"],
    ["12-07 10", "12-11 10", "2.4,2.4,1.8"],
  ])("keeps the stored times, until a grading reads the change from %j to %j", async (from, to, points) => {
    const course = courseWith(["ann", "cyd"], { "book.csv": BOOK });
    await course.grade(LATE);
    course.adjust(BOOK.replace(from, to));
    expect(pointsIn(course.rows())).toBe("2.4,2.4,3");
    expect(course.said()).toContain("need the class folder");
    await course.grade(LATE);
    expect(pointsIn(course.rows())).toBe(points);
  });

  test("keeps the stored teams", async () => {
    const course = courseWith(["ann", "cyd"], { "book.csv": BOOK });
    await course.grade();
    course.adjust(BOOK.replace("bob,x", "bob,y"));
    expect(pointsIn(course.rows())).toBe("3,3,3");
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
  expect(course.said()).toContain('"Lab 2B (2)": left out: excused');
});

test("a pair has no grade and no page to send while one of them has a second submission", async () => {
  const course = courseWith(["ann + bob"], { "book.csv": "login,grade\nann,\nbob,\n" });
  await course.grade();
  put(course.root, { "class/ann/raft.ts": "export class Raft {}" });
  await course.grade();
  expect(course.rows()).toEqual([]);
  expect(course.said()).not.toContain("Send the listed students");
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

test("a student is listed with her new login, because the old one may be someone else's", async () => {
  const course = courseWith(["ann"], { "book.csv": "name,id,login,grade\nAnn Lee,701,ann,\n" });
  await course.grade();
  put(course.root, { "out/adjustments.csv": "student,add,reason\n701,1,Bonus\n" });
  course.adjust("name,id,login,grade\nAnn Lee,701,king,\n");
  expect(course.said()).toContain("Ann Lee (king)  3 → 4");
});
