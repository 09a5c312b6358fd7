import * as fc from "fast-check";
import {
  FAILED_TEST,
  FULL_GRADE,
  gradeWith,
  labWith,
  MIXED_GRADE,
  REJECTED_LAB,
  UNJUDGED_GRADE,
} from "../grade.fixture";
import { anyGrade } from "./any-grade.fixture";
import { golden } from "./golden-file.fixture";
import { formatPrairieLearn, PRAIRIELEARN_MAX_BYTES } from "./prairielearn";
import schema from "./prairielearn.schema.json";
import { validatorOf } from "./validator.fixture";

const errorsIn = validatorOf(schema);

test.each([
  ["prairielearn.json", MIXED_GRADE],
  ["prairielearn-rejected.json", gradeWith([REJECTED_LAB])],
  ["prairielearn-unjudged.json", UNJUDGED_GRADE],
])("%s", (file, grade) => {
  const text = formatPrairieLearn(grade);
  expect(text).toBe(golden(file, text));
  expect(errorsIn(text)).toEqual([]);
});

test("every grade matches the schema", async () => {
  await fc.assert(fc.property(anyGrade, (grade) => expect(errorsIn(formatPrairieLearn(grade))).toEqual([])));
});

test("a submission is gradable unless it has code errors or no verdict", () => {
  const gradable = [FULL_GRADE, MIXED_GRADE, gradeWith([REJECTED_LAB]), UNJUDGED_GRADE].map(
    (grade) => JSON.parse(formatPrairieLearn(grade)).gradable,
  );
  expect(gradable).toEqual([true, true, false, false]);
});

test("the output stays below 1 MB however long the feedback is", () => {
  const long = { ...FAILED_TEST, failure: { ...FAILED_TEST.failure!, message: "é".repeat(400_000) } };
  const text = formatPrairieLearn(gradeWith([labWith(Array(8).fill(long))]));
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(PRAIRIELEARN_MAX_BYTES);
  expect(JSON.parse(text).tests[7].output).toMatch(/é\n… \d+ more characters$/);
});
