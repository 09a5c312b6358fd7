import { adjustedTotal, adjustmentInWords, adjustmentSchema, type Adjustment } from "./adjustment";

const add = (points: number, reason = ""): Adjustment => ({ kind: "add", points, reason });
const total = (points: number, reason = ""): Adjustment => ({ kind: "total", points, reason });

test.each([
  ["nothing", [], 90],
  ["a bonus past the maximum", [add(15)], 105],
  ["a bonus and a deduction", [add(5), add(-2.5)], 92.5],
  ["a deduction of more than was earned", [add(-100)], 0],
  ["such a deduction and a bonus", [add(-100), add(15)], 5],
  ["a lower total", [total(40)], 40],
  ["a higher total", [total(95)], 95],
  ["a total of 0", [total(0)], 0],
])("90 points, adjusted by %s", (_, adjustments, expected) => {
  expect(adjustedTotal(90, adjustments)).toBe(expected);
});

test.each([
  [add(1), "added 1 point."],
  [add(0), "added 0 points."],
  [add(-1, "no report"), "took off 1 point: no report."],
  [add(2.5, "Well done!"), "added 2.5 points: Well done!"],
  [total(40, "See me."), "set the total to 40 points: See me."],
])("%j is stored whole, and explained to the student", (adjustment, words) => {
  expect(adjustmentInWords(adjustmentSchema.parse(adjustment))).toBe(`The instructor ${words}`);
});
