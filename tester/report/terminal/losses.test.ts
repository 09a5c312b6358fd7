import * as fc from "fast-check";
import { sumBy } from "../../base/sum";
import { FAILED_RESULT } from "../../run/result.fixture";
import { scoreLab } from "../lab-scores";
import { describeLosses } from "./score-line";

const penalizedBy = { token: "t", because: "safety" } as const;

test("a term with rounding in it isn't named after a law, and a failed audit doesn't count as a lost test", () => {
  const tests = [
    { ...FAILED_RESULT, points: 5, earned: 0, penalizedBy },
    { ...FAILED_RESULT, points: 95, earned: 95 },
  ];
  expect(describeLosses(scoreLab("2a", tests), tests)).toEqual(["1 failed: -5", "deductions: -10"]);
});

test("the losses and the score add up to the maximum", async () => {
  const result = fc.record({
    verdict: fc.constantFrom("fail", "unknown", "not-started"),
    earned: fc.constantFrom(0, 3.75, 10),
    penalizedBy: fc.constantFrom(undefined, penalizedBy),
  });
  const property = fc.property(fc.array(result, { minLength: 10, maxLength: 10 }), (results) => {
    const tests = results.map((each) => ({ ...FAILED_RESULT, points: 10, ...each }));
    const score = scoreLab("2a", tests);
    expect(score.earned + sumBy(describeLosses(score, tests), (term) => Number(term.split(": -")[1]))).toBeCloseTo(100);
  });
  await fc.assert(property);
});
