import { describeAdjustment, applyCorrections, type Adjustment } from "./corrections";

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
  const { total: earned, corrections } = applyCorrections(90, { adjustments });
  expect([earned, corrections.reduce((sum, { points }) => sum + points, 90)]).toEqual([expected, expected]);
});

test.each([
  [add(1), "added 1 point."],
  [add(0), "added 0 points."],
  [add(-1, "no report"), "took off 1 point: no report."],
  [add(2.5, "Well done!"), "added 2.5 points: Well done!"],
  [total(40, "See me."), "set the total to 40 points: See me."],
])("%j is explained to the student", (adjustment, words) => {
  expect(describeAdjustment(adjustment)).toBe(`The instructor ${words}`);
});

test("lateness comes before the adjustments, and each has its own line", () => {
  expect(applyCorrections(69.6, { lateness: { days: 1, percent: 10 }, adjustments: [add(5, "bonus")] })).toEqual({
    total: expect.closeTo(67.64),
    corrections: [
      { kind: "lateness", points: -6.96, reason: "The submission was 1 day late, which costs 10% of its points." },
      { kind: "adjustment", points: 5, reason: "The instructor added 5 points: bonus." },
    ],
  });
});
