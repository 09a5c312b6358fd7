import * as fc from "fast-check";
import {
  FAILED_TEST,
  FULL_GRADE,
  gradeWith,
  labWith,
  MIXED_GRADE,
  REJECTED_LAB,
  testWith,
  THREW_TEST,
  UNJUDGED_GRADE,
} from "../grade.fixture";
import { forStudents } from "../hidden";
import { anyGrade } from "./any-grade.fixture";
import { golden } from "./golden-file.fixture";
import { formatGradescope, VISIBILITIES } from "./gradescope";
import schema from "./gradescope.schema.json";
import { validatorOf } from "./validator.fixture";
import { sheetOf } from "../sheet";
import type { LabGrade } from "../result";

const errorsIn = validatorOf(schema);
const HIDDEN = { visibility: "after_due_date" as const };

test.each([
  ["gradescope.json", MIXED_GRADE, { executionSeconds: 61.4 }],
  [
    "gradescope-hidden.json",
    { ...forStudents(MIXED_GRADE), preview: [labWith([testWith(), FAILED_TEST]), REJECTED_LAB] },
    { hidden: HIDDEN },
  ],
  ["gradescope-unjudged.json", UNJUDGED_GRADE, {}],
])("%s", (file, grade, options) => {
  const text = formatGradescope(grade, options);
  expect(text).toBe(golden(file, text));
  expect(errorsIn(text)).toEqual([]);
});

test("a preview is all that students see while the results are withheld, whatever those are", () => {
  const preview = [labWith([testWith(), FAILED_TEST])];
  const seenOf = (labs: LabGrade[]) => {
    const { tests, ...rest } = JSON.parse(formatGradescope(gradeWith(labs, { preview }), { hidden: HIDDEN }));
    return { ...rest, tests: tests.filter(({ visibility }: { visibility: string }) => visibility === "visible") };
  };
  const seen = seenOf([labWith([testWith(), testWith({ scenario: "re-election" })])]);
  expect(seen.tests).toMatchObject([
    { status: "passed", max_score: 0 },
    { status: "failed", max_score: 0, output: FAILED_TEST.failure!.message },
  ]);
  for (const lab of [labWith([THREW_TEST, FAILED_TEST]), labWith([], { status: "not-run", points: 50 })])
    expect(seenOf([lab])).toEqual(seen);
});

test("without a preview, students see no result at all, since a public run follows only a hidden failure", () => {
  const { tests } = JSON.parse(formatGradescope(MIXED_GRADE, { hidden: HIDDEN }));
  expect(new Set(tests.map(({ visibility }: { visibility: string }) => visibility))).toEqual(
    new Set([HIDDEN.visibility]),
  );
});

test("every grade matches the schema, and its tests add up to its score", async () => {
  const anyHidden = fc.option(fc.constantFrom(...VISIBILITIES), { nil: undefined });
  await fc.assert(
    fc.property(anyGrade, anyHidden, (grade, visibility) => {
      const text = formatGradescope(grade, visibility && { hidden: { visibility } });
      expect(errorsIn(text)).toEqual([]);
      const { tests, score } = JSON.parse(text);
      const sum = tests.reduce((total: number, each: { score?: number }) => total + (each.score ?? 0), 0);
      expect(sum).toBeCloseTo(sheetOf(grade).earned, 5);
      expect(score ?? sum).toBeCloseTo(sum, 5);
    }),
  );
});

test("output visible to students reveals nothing about hidden seeds while they are hidden", () => {
  const preview = [labWith([testWith(), testWith({ scenario: THREW_TEST.scenario })])];
  const grade = gradeWith([labWith([testWith(), { ...THREW_TEST, seedsRun: 4, seedsPassed: 3 }])], { preview });
  const { score, tests, output } = JSON.parse(formatGradescope(grade, { hidden: HIDDEN }));
  const seen = tests.filter(({ visibility }: { visibility: string }) => visibility === "visible");
  expect(seen.map(({ status }: { status: string }) => status)).toEqual(["passed", "passed"]);
  expect(JSON.stringify([seen, output, score])).not.toMatch(/3000000000|threw|of \d+ points|score":[^0]/);
  expect(tests.filter(({ visibility }: { visibility: string }) => visibility === "after_due_date")).toHaveLength(2);
});

test("the schema rejects invalid output", () => {
  const right = JSON.parse(formatGradescope(FULL_GRADE));
  const wrongs = [
    { ...right, tests: [{ ...right.tests[0], visibility: "never" }] },
    { ...right, tests: [{ ...right.tests[0], max_score: undefined }] },
    { ...right, scores: 1 },
  ];
  for (const wrong of wrongs) expect(errorsIn(JSON.stringify(wrong))).not.toEqual([]);
});
