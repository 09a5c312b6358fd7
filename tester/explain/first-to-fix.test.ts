import { FAILED, PASSED_RESULT, resultWith, VIOLATION } from "../run/result.fixture";
import { runReportOf } from "./run-report";
import { withRunReport, type ExplainedResult } from "./explain";
import { firstToFix, hasSameCause } from "./first-to-fix";

interface Kind {
  certain?: string;
  perhaps?: string;
  fact?: string;
  safety?: string;
  variant?: "unsaved-vote";
}

function failure({ certain, perhaps, fact, safety, variant }: Kind): ExplainedResult {
  const violation = { ...VIOLATION, law: safety ?? "elects-in-time" };
  const shown = { ...FAILED, violation, ...(safety !== undefined && { breaksSafety: true as const }) };
  const rule = certain ?? perhaps;
  const event = { source: "", servers: [0], n: 1, atUs: 0, what: "S0 errs" };
  const isHint = certain === undefined || undefined;
  const broken = rule === undefined ? [] : [{ ...event, rule, words: rule, isHint, variant }];
  const facts = fact === undefined ? [] : [{ kind: "count", text: fact }];
  const runReport = runReportOf(shown, { broken, facts, story: [], waiting: [], hidden: [], readAgain: "" });
  return { ...resultWith([shown], { verdict: "fail" }), runReport };
}

const PASSED = withRunReport(PASSED_RESULT);
const passes = (count: number): ExplainedResult[] => Array.from({ length: count }, () => PASSED);

test.each<[string, Kind, Kind, number]>([
  ["has no cause", {}, { certain: "a" }, 0],
  ["has a certain cause", { certain: "a" }, { certain: "a" }, 0],
  ["has a counted fact", { perhaps: "a", fact: "Nobody voted." }, { certain: "a" }, 0],
  ["suspects another rule", { perhaps: "a" }, { certain: "b" }, 0],
  ["suspects what a later one only suspects", { perhaps: "a" }, { perhaps: "a" }, 0],
  ["suspects what a later one proves", { perhaps: "a" }, { certain: "a" }, 1],
  ["breaks the same law of safety", { safety: "x" }, { safety: "x", certain: "a" }, 1],
  ["breaks another law of safety", { safety: "x" }, { safety: "y", certain: "a" }, 0],
])("the most basic failure %s", (_, basic, later, chosen) => {
  const failures = [failure(basic), failure(later)];
  expect(firstToFix([PASSED, failures[0], PASSED, failures[1]])).toBe(failures[chosen]);
});

test("only an uncertain diagnosis is held back, and for at most ten tests", () => {
  const [plain, doubtful, proof] = [failure({}), failure({ perhaps: "a" }), failure({ certain: "a" })];
  expect(firstToFix([plain], false)).toBe(plain);
  expect(firstToFix([doubtful, ...passes(9)], false)).toBeUndefined();
  expect(firstToFix([doubtful, ...passes(9), proof], false)).toBe(proof);
  expect(firstToFix([doubtful, ...passes(10)], false)).toBe(doubtful);
  expect(firstToFix([doubtful, ...passes(10), proof])).toBe(doubtful);
});

test("a todo in a more basic test takes priority over any failure", () => {
  const gap = withRunReport(resultWith([{ ...FAILED, verdict: "not-started" }], { verdict: "not-started" }));
  expect(firstToFix([gap, failure({ certain: "a" })], false)).toBe(gap);
});

test("a failed audit yields to a test's own failure, unless only the audit shows the cause", () => {
  const [certain, unclear] = [failure({ certain: "a" }), failure({})];
  const audit = { ...certain, shown: { ...certain.shown!, followUps: 1 } };
  expect(firstToFix([audit, PASSED, certain])).toBe(certain);
  expect(firstToFix([audit, unclear, { ...audit }])).toBe(audit);
});

test("an unsaved vote and an unsaved entry don't count as one mistake", () => {
  const certain = "saved-before-answered";
  const [vote, entry] = [failure({ certain, variant: "unsaved-vote" }), failure({ certain })];
  expect([hasSameCause(vote, vote), hasSameCause(vote, entry)]).toEqual([true, false]);
});
