import { FAILED_TEST, gradeWith, labWith, provenanceWith } from "../../grade.fixture";
import { gradesFileSchema } from "../../result";
import { completeGradesFile, completeJournalLine } from "./required-fields";

const { outline, clarity, ...older } = FAILED_TEST.failure!;
const labOf = (failure: object) => ({ ...labWith([FAILED_TEST]), tests: [{ ...FAILED_TEST, failure }] });

test.each([
  ["its cause is the law", older, "clue"],
  ["its cause is a rule", { ...older, cause: "a rule" }, "cause"],
  ["it has one", { ...older, clarity: "law" }, "law"],
])("a stored failure gets its clarity if %s", (_, failure, expected) => {
  const completed = { ...failure, outline: "", clarity: expected };
  expect(completeJournalLine({ result: labOf(failure) })).toEqual({ result: labOf(completed) });
});

test("a file of version 0.2 is refused as it stands, and read once it is completed", () => {
  const provenance = { ...provenanceWith(["ada"]), kit: { version: "0.2.0", hash: "k1", nodeMajor: 20 } };
  const stored = { format: "raftlab/grades/1", provenance, grades: [{ ...gradeWith([]), labs: [labOf(older)] }] };
  expect(gradesFileSchema.safeParse(stored).success).toBe(false);
  expect(gradesFileSchema.parse(completeGradesFile(stored)).provenance!.kit.labs).toEqual({ "2a": "k1" });
});

test.each([undefined, 7, { grades: "none" }, { grades: [null] }])("%j is left for the schema to refuse", (stored) => {
  expect(completeGradesFile(stored)).toEqual(stored);
});
