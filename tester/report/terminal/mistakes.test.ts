import { withRunReport } from "../../explain/explain";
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

test("failed tests are counted with their points, whatever their causes", () => {
  const all = [failed("a", ["at raft.ts:1"]), failed("b", ["at raft.ts:1"]), failed("c", ["at raft.ts:9"])];
  expect(mistakeSentences(all[0], all, 80)).toEqual(["3 tests fail (15 points)."]);
});

test("failed audits aren't counted as lost tests", () => {
  const all = [failed("a", [], 5), failed("b", [], 5)];
  expect(mistakeSentences(all[0], all, 80)).toEqual(["This failure caps your score at 80."]);
});

test("under the scale, a failed audit costs its percentage, and a test counts with the points that it lost", () => {
  const cappedBy = { token: "t", because: "safety" } as const;
  const audit = { ...failed("a", ["at raft.ts:1"], 5), cappedBy, failedFamilies: ["crashes" as const] };
  expect(mistakeSentences(audit, [audit, failed("b", ["at raft.ts:9"], 3.75)], undefined)).toEqual([
    "This failure costs 12% of your points.",
    "1 test fails (1.25 points).",
  ]);
});
