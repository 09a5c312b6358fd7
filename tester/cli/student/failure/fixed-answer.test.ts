import { FAILED, outcomeWith, VIOLATION } from "../../../run/result.fixture";
import type { FixFinding } from "../../../extra-runs/search/fixed/fix-check";
import { renderAnswer, whyNoAnswer } from "./fixed-answer";

const FOUND = { failed: FAILED, now: outcomeWith({ seed: 7 }), runs: 541 };
const formatAnswer = (found: FixFinding): string => renderAnswer(found, "starter", false, 80);

test("a `fixed` result says what was run", () => {
  const counterexample = { ...FAILED, edits: "y3.0.0" };
  expect(formatAnswer({ ...FOUND, answer: "fixed", counterexample })).toBe(`Fixed.
  2a/initial-election/7 passes now, and so does its counterexample. Its steps
  still apply. All tests of Lab 2A pass on fresh seeds (541 runs in total).`);
  expect(formatAnswer({ ...FOUND, answer: "fixed" })).toMatch(/has\s+no\s+counterexample/);
});

test("a result in doubt says what passed", () => {
  expect(whyNoAnswer({ why: "steps skipped", run: FAILED })).toMatch(
    /can't tell.*\n.* so do its counterexample and all tests of Lab 2A .* no longer apply/,
  );
});

test("a failure is called masked only if the other run has the same cause", () => {
  const masked = { ...FOUND, answer: "masked", shows: { ...FAILED, token: "2a/re-election/3" } } as const;
  expect(formatAnswer({ ...masked, isSameCause: true })).toBe(`Masked, not fixed.
  2a/initial-election/7 passes now, but 2a/re-election/3 has the same mistake,
  and breaks the same law: At most one leader per term.

  Replay:    npx raftlab replay 2a/re-election/3`);
  expect(formatAnswer(masked)).toMatch(/^Still failing\.\n[^]*same\s+bug\s+or\s+another/);
});

test("a run that now breaks a different law isn't reported as passing", () => {
  const now = { ...FAILED, violation: { ...VIOLATION, law: "terms-grow", title: "Terms only grow" } };
  expect(formatAnswer({ ...FOUND, answer: "broken elsewhere", now, shows: now })).toContain(
    "2a/initial-election/7 breaks another law now: Terms only grow.",
  );
});

test("a different error under the same law isn't called another law", () => {
  const failed = { ...FAILED, violation: { ...VIOLATION, law: "submission" } };
  const now = { ...failed, violation: { ...failed.violation, what: "S0 threw Error: no snapshot." } };
  expect(renderAnswer({ ...FOUND, failed, answer: "broken elsewhere", now, shows: now }, "starter", false)).toContain(
    "7 fails with another error now: S0 threw Error: no snapshot. No run had the original error, but",
  );
  expect(formatAnswer({ ...FOUND, failed, answer: "masked", now, shows: failed })).toContain(
    "7 fails with another error now, but",
  );
});

test("an edit isn't called useless because the run breaks the same law", () => {
  const found = { ...FOUND, answer: "unchanged", shows: FAILED } as const;
  expect(renderAnswer(found, "starter", false)).toMatch(/^Still failing\.[^]*Several mistakes can break one law/);
  expect(renderAnswer(found, "starter", true)).not.toContain("Several mistakes");
});
