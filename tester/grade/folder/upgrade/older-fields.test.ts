import { FAILED_TEST, gradeOf, labWith, testWith } from "../../grade.fixture";
import { hasTotal, type Grade, type GradesFile, type LabGrade } from "../../result";
import { sheetOf } from "../../sheet";
import { upgradeFields } from "./older-fields";

function upgrade(grade: Grade, rest: Partial<GradesFile> = {}): GradesFile {
  return upgradeFields({ format: "raftlab/grades/1", grades: [grade], ...rest });
}

const upgradeLab = (lab: LabGrade): LabGrade => upgrade(gradeOf("ada", [lab])).grades[0].labs[0];

test("a cap becomes a deduction, and the total stays", () => {
  const capped = labWith([testWith({ points: 20, earned: 20 })], { cap: 16, earned: 16 });
  expect(upgradeLab(capped).deductions).toMatchObject([{ name: "safety cap", points: 4 }]);
  expect(sheetOf({ labs: [upgradeLab(capped)] }).earned).toBe(16);
  expect(upgradeLab(labWith([testWith()]))).not.toHaveProperty("deductions");
});

test("sentences become fields", () => {
  const byHand = labWith([], { status: "rejected", because: "The instructor graded this submission by hand." });
  expect(upgradeLab(byHand).isByHand).toBe(true);
  const tests = [{ ...FAILED_TEST, note: "The program depends on the machine: …" }, FAILED_TEST];
  expect(upgradeLab(labWith(tests)).tests.map(({ isUnrepeatable }) => isUnrepeatable)).toEqual([true, undefined]);
});

test("a warning of the same files withholds nothing, and the gradebook's flag is a flag", () => {
  const withDoubt = (about: string, source?: string): Grade =>
    upgrade({ ...gradeOf("ada", [labWith([testWith()])]), doubts: [{ about, source, text: "" }] }).grades[0];
  expect(["same files", "stale time"].map((about) => hasTotal(withDoubt(about)))).toEqual([true, false]);
  expect(withDoubt("late days", "gradebook").doubts).toMatchObject([{ source: "flag" }]);
});

test("a waiting student may own the submissions that are open for her reason", () => {
  const open = gradeOf("x", [labWith([], { status: "fault", because: "Whose?", isOpen: true })]);
  const absent = ["Whose?", "Lost."].map((reason) => ({ name: "Ada", id: "", login: "", section: "", open: reason }));
  expect(upgrade(open, { absent }).absent!.map(({ mayOwn }) => mayOwn)).toEqual([["x"], []]);
});
