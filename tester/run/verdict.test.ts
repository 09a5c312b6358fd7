import { FAILED, FAILED_RESULT, outcomeWith, PASSED_RESULT, suiteWith, VIOLATION } from "./result.fixture";
import { exitCodeOf, judgeRuns, verdictOfLawResult, worstVerdict } from "./verdict";

test("a scenario gets the worst verdict of its runs", () => {
  expect(worstVerdict(["pass", "unknown", "not-started", "fail"])).toBe("fail");
  expect(worstVerdict(["pass", "unknown", "not-started"])).toBe("not-started");
  expect(worstVerdict(["pass", "unknown"])).toBe("unknown");
  expect(worstVerdict([])).toBe("unknown");
});

test("exit codes: 3 > 1 > 2 > 0", () => {
  const unknown = { ...PASSED_RESULT, verdict: "unknown" as const };
  expect(exitCodeOf(suiteWith([PASSED_RESULT]))).toBe(0);
  expect(exitCodeOf(suiteWith([PASSED_RESULT, unknown]))).toBe(2);
  expect(exitCodeOf(suiteWith([unknown, FAILED_RESULT]))).toBe(1);
  expect(exitCodeOf(suiteWith([FAILED_RESULT], { fault: "oops" }))).toBe(3);
  expect(exitCodeOf(suiteWith([], { problems: [{ text: "no" }] }))).toBe(1);
  expect(exitCodeOf(suiteWith([PASSED_RESULT], { isInterrupted: true }))).toBe(2);
  expect(exitCodeOf(suiteWith([FAILED_RESULT], { isInterrupted: true }))).toBe(1);
});

test("a run passes only without a violation, and an undecided law is no failure", () => {
  expect(verdictOfLawResult(undefined)).toBe("pass");
  expect(verdictOfLawResult(VIOLATION)).toBe("fail");
  expect(verdictOfLawResult({ ...VIOLATION, todo: { lab: "2A", what: "elections" } })).toBe("not-started");
  expect(verdictOfLawResult({ ...VIOLATION, unknown: "The search gave up." })).toBe("unknown");
});

test("a test passes only if every planned run was made", () => {
  const runs = [outcomeWith(), outcomeWith({ seed: 2 })];
  expect(judgeRuns(runs, 2)).toEqual({ verdict: "pass", runs });
  expect(judgeRuns(runs, 3)).toEqual({ verdict: "unknown", runs });
  expect(judgeRuns([FAILED], 3)).toEqual({ verdict: "fail", runs: [FAILED] });
  expect(judgeRuns([], 0).verdict).toBe("unknown");
});
