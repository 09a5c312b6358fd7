import { describeTestChanges } from "./changes/test-changes";
import { applyAdjustments } from "./students/adjustments/adjustments-file";
import { gradesCsv } from "./formats/grades-csv";
import { gradeOf, labWith, testWith } from "./grade.fixture";
import { withHandGrades } from "./hand-graded";
import { isGraded, type GradesFile } from "./result";
import { sheetOf } from "./sheet";
import type { Adjustment } from "../score/corrections";

const WHY = "It is unclear.";
const OPEN: GradesFile = {
  format: "raftlab/grades/1",
  grades: [gradeOf("ada", [labWith([], { status: "fault", because: WHY, isOpen: true })])],
  ledger: [{ entry: "ada.rar", submission: "ada", state: "open", reason: WHY }],
};

function after(file: GradesFile, kind: Adjustment["kind"], points: number): GradesFile {
  return withHandGrades({
    ...file,
    grades: applyAdjustments(file.grades, new Map([["ada", [{ kind, points, reason: "" }]]])),
  });
}

function outcomeOf({ grades: [grade], ledger }: GradesFile): unknown[] {
  return [ledger![0].state, isGraded(grade) ? sheetOf(grade).earned : "no grade"];
}

test.each([0, 70])("a total of %d settles an open submission", (points) => {
  expect(outcomeOf(after(OPEN, "total", points))).toEqual(["graded", points]);
});

test("added points settle nothing, even in place of a shard's total", () => {
  for (const file of [OPEN, after(OPEN, "total", 70)])
    expect(outcomeOf(after(file, "add", 5))).toEqual(["open", "no grade"]);
});

test("a total counts even if version 0.9 marked it as made for earlier files", () => {
  const adjustments = [{ kind: "total", points: 70, reason: "", madeFor: "earlier files" } as const];
  const grades = OPEN.grades.map((grade) => ({ ...grade, adjustments }));
  expect(outcomeOf(withHandGrades({ ...OPEN, grades }))).toEqual(["graded", 70]);
});

test("a hand grade is known by its field", () => {
  const [lab] = after(OPEN, "total", 70).grades[0].labs;
  const [reopened] = after(after(OPEN, "total", 70), "add", 5).grades[0].labs;
  expect([{ ...lab, because: "Reworded." }, reopened].map(({ isByHand }) => isByHand)).toEqual([true, undefined]);
});

test("a total doesn't settle who the author is", () => {
  const absent = [{ name: "Ada Quill", id: "", login: "", section: "", open: WHY, mayOwn: ["ada"] }];
  expect(outcomeOf(after({ ...OPEN, absent }, "total", 70))).toEqual(["open", "no grade"]);
});

test("a total settles a lab part that the kit can't test, and keeps the other parts' results", () => {
  const labs = [labWith([testWith()]), labWith([], { lab: "2d", status: "fault", isUnsupported: true })];
  const file = { ...OPEN, grades: [gradeOf("ada", labs)] };
  const [grade] = after(file, "total", 70).grades;
  expect([sheetOf(grade), grade.labs[0]]).toMatchObject([{ certainty: "final", earned: 70 }, labs[0]]);
  expect(sheetOf(after(file, "add", 5).grades[0]).certainty).toBe("missing");
});

test("a settled grade is reported as graded, in a few words", () => {
  const open = {
    ...OPEN,
    grades: [gradeOf("ada", [labWith([], { status: "fault", because: WHY, isUnsupported: true })])],
  };
  const { grades } = after(open, "total", 70);
  expect(gradesCsv(grades)).toContain("\nada,graded,70,");
  expect(gradesCsv(grades)).not.toContain("rejected");
  expect(describeTestChanges(open.grades[0], grades[0], Infinity)).toEqual(["Lab 2A is now graded by hand."]);
});
