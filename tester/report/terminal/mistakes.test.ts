import { withRunReport } from "../../explain/explain";
import { isCapSettled, isScoreExact, leastScoreOf } from "../../run/points";
import { FAILED, FAILED_RESULT, VIOLATION } from "../../run/result.fixture";
import { mistakeSentences } from "./mistakes";

function failed(scenario: string, frames: string[], earned = 0) {
  return withRunReport({
    ...FAILED_RESULT,
    scenario,
    points: 5,
    earned,
    shown: { ...FAILED, violation: { ...VIOLATION, frames } },
  });
}

test("tests that throw at one line count as one mistake, and those that throw elsewhere don't", () => {
  const all = [failed("a", ["at raft.ts:1"]), failed("b", ["at raft.ts:1"]), failed("c", ["at raft.ts:9"])];
  expect(mistakeSentences(all[0], all, 80)).toEqual([
    "This one mistake fails 2 tests (10 points).",
    "1 test fails differently (5 points).",
  ]);
});

test("failed audits aren't counted as lost tests", () => {
  const all = [failed("a", [], 5), failed("b", [], 5)];
  expect(mistakeSentences(all[0], all, 80)).toEqual(["This failure caps your score at 80."]);
});

test("a partial score allows for a cap from the tests that didn't run", () => {
  const least = (earned: number, cap?: number) => leastScoreOf([{ points: 95, earned }], 100, cap);
  expect([least(95, 80), least(70, 80), least(95)]).toEqual([80, 70, 95]);
});

test("audits stop mattering only at the cap or below it", () => {
  const cappedBy = { token: "", because: "safety" } as const;
  const tests = [
    { verdict: "fail", points: 19, earned: 0 },
    { verdict: "unknown", points: 30, earned: 0 },
    { verdict: "fail", points: 20, earned: 0 },
    { verdict: "fail", points: 1, earned: 1, cappedBy },
  ] as const;
  expect(tests.map((each) => isCapSettled([each], 80))).toEqual([false, false, true, true]);
});

test("skipped audits leave the score open once the test that capped it passes", () => {
  const unaudited = { verdict: "unknown", points: 95, earned: 95 } as const;
  const passed = { verdict: "pass", points: 5, earned: 5 } as const;
  const capping = { ...passed, verdict: "fail", cappedBy: { token: "", because: "safety" } } as const;
  expect([capping, passed].map((each) => isScoreExact([each, unaudited], 80))).toEqual([true, false]);
});
