import type { Diagnosis } from "../explain/diagnosis";
import { RULES } from "../explain/raft/rule";
import { FAILED } from "../run/result.fixture";
import { accountOf, type Account } from "../explain/account";
import { otherRulesLines } from "./other-rules";

function failedBy(rule: keyof typeof RULES, token: string, isHint?: true): Account {
  const broken = [{ rule, ...RULES[rule], servers: [0], n: 2, atUs: 1_000, what: "S0 does it", isHint }];
  const diagnosis: Diagnosis = { broken, story: [], waiting: [], hidden: [], readAgain: "" };
  return accountOf({ ...FAILED, token }, diagnosis);
}

const TOLD = failedBy("one-vote-a-term", "2a/a/1");

test("rules that other tests break first are named once, with a test", () => {
  const others = [
    failedBy("one-vote-a-term", "2a/b/1"),
    failedBy("stale-replies-ignored", "2a/c/1"),
    failedBy("stale-replies-ignored", "2a/d/1"),
    failedBy("timeouts-differ", "2a/e/1", true),
  ];
  expect(otherRulesLines(TOLD, others)).toEqual([
    "Other tests break other rules first:",
    `  ${RULES["stale-replies-ignored"].words} (2a/c/1)`,
    `  perhaps: ${RULES["timeouts-differ"].words} (2a/e/1)`,
  ]);
});

test("nothing is said where all break the same, or nobody knows what", () => {
  expect(otherRulesLines(TOLD, [failedBy("one-vote-a-term", "2a/b/1"), accountOf(FAILED)])).toEqual([]);
});
