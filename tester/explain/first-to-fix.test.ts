/** Tests which of several failures a student is shown first. The results are in the order of the lab's tests. */
import { LONG_EVENTS } from "../run/limits";
import { FAILED, PASSED_RESULT, resultWith, VIOLATION } from "../run/result.fixture";
import { withRunReport, type ExplainedResult } from "./explain";
import { chooseFirstToFix, firstToFix } from "./first-to-fix";
import { runReportOf } from "./wording/failure";

interface FailureKind {
  /** The name of a rule that the diagnosis has proven broken. */
  certain?: string;
  /** The name of a rule that it only suspects. */
  perhaps?: string;
  fact?: string;
  throws?: true;
  /** Set if the test's own run passed, and an extra run failed. */
  isAudit?: true;
}

function failure({ certain, perhaps, fact, throws, isAudit }: FailureKind): ExplainedResult {
  const violation = { ...VIOLATION, law: throws ? "submission" : "elects-in-time" };
  const shown = {
    ...FAILED,
    violation,
    followUps: isAudit && 1,
  };
  const rule = certain ?? perhaps;
  const event = { source: "", servers: [0], n: 1, atUs: 0, what: "S0 errs" };
  const isHint = certain === undefined || undefined;
  const broken = rule === undefined ? [] : [{ ...event, rule, words: rule, isHint }];
  const facts = fact === undefined ? [] : [{ kind: "count", text: fact }];
  const runReport = runReportOf(shown, { broken, facts, waiting: [], hidden: [], readAgain: "" });
  return { ...resultWith([shown], { verdict: "fail" }), runReport };
}

/** Returns passing tests whose runs have this many events each. */
function passes(count: number, events = 0): ExplainedResult[] {
  const shown = { ...PASSED_RESULT.shown!, stats: { ...FAILED.stats, events } };
  return Array.from({ length: count }, () => withRunReport({ ...PASSED_RESULT, shown }));
}

// The number says which of the two failures is chosen: 0 for the first, and 1 for the second.
test.each<[string, FailureKind, FailureKind, number]>([
  ["an error comes before a broken law", { certain: "a" }, { throws: true }, 1],
  ["a test's own run comes before an audit", { certain: "a", isAudit: true }, {}, 1],
  ["it does so even if the audit throws", { throws: true, isAudit: true }, {}, 1],
  ["an audit that throws comes before other audits", { isAudit: true }, { throws: true, isAudit: true }, 1],
  ["a known cause comes before an unknown one", { perhaps: "a" }, { certain: "b" }, 1],
  ["a fact comes before a bare law", {}, { fact: "Nobody voted." }, 1],
  ["the earlier of two known causes comes first", { certain: "a" }, { certain: "b" }, 0],
  ["the earlier of two unknown causes comes first", { fact: "Nobody voted." }, { perhaps: "a" }, 0],
])("%s", (_, basic, later, chosen) => {
  const failures = [failure(basic), failure(later)];
  expect(firstToFix([...passes(1), failures[0], ...passes(1), failures[1]])).toBe(failures[chosen]);
});

// The number of later tests that must have passed before the failure is shown, or -1 if 30 are too few.
test.each<[string, FailureKind, number]>([
  ["an error", { throws: true }, 0],
  ["a broken law", { certain: "a" }, 5],
  ["a suspected cause", { perhaps: "a" }, 10],
  ["a bare law", {}, 10],
  ["an audit", { certain: "a", isAudit: true }, -1],
])("%s waits only for the results that may be simpler", (_, kind, count) => {
  const first = failure(kind);
  const later = passes(30, 1_000);
  expect(later.findIndex((_, i) => firstToFix([first, ...later.slice(0, i)], false) === first)).toBe(count);
});

test("a todo in a more basic test takes priority over any failure", () => {
  const gap = withRunReport(resultWith([{ ...FAILED, verdict: "not-started" }], { verdict: "not-started" }));
  expect(firstToFix([gap, failure({ certain: "a" })], false)).toBe(gap);
});

function ofTest(scenario: string, result: ExplainedResult, verdict: "fail" | "not-started" = "fail"): ExplainedResult {
  return { ...result, scenario, verdict, shown: { ...result.shown!, scenario, verdict } };
}

test("an earlier step comes before a clearer failure, and doesn't wait for later steps", () => {
  const first = ofTest("lone-server", failure({}));
  expect(firstToFix([ofTest("stale-votes", failure({ throws: true })), first])).toBe(first);
  expect(firstToFix([first], false)).toBe(first);
});

test("an extra run that reaches a todo waits for the steps", () => {
  const gap = ofTest("lone-server", failure({ isAudit: true }), "not-started");
  const own = ofTest("stale-votes", failure({}));
  expect(firstToFix([gap], false)).toBeUndefined();
  expect(firstToFix([gap, own])).toBe(own);
  expect(firstToFix([gap])).toBe(gap);
});

test("a step that isn't started comes before a failed extra run", () => {
  const gap = ofTest("stale-votes", failure({}), "not-started");
  expect(firstToFix([ofTest("lone-server", failure({ isAudit: true })), gap])).toBe(gap);
});

test("a long audit is chosen without a diagnosis, and waits for no other test's audits", async () => {
  const shown = { ...FAILED, followUps: 1, stats: { ...FAILED.stats, events: LONG_EVENTS + 1 } };
  const others = (async function* () {})();
  const chosen = await chooseFirstToFix({
    failure: resultWith([shown], { verdict: "fail" }),
    isRepeated: false,
    others,
  });
  expect(chosen).toMatchObject({ shown, runReport: undefined });
});
