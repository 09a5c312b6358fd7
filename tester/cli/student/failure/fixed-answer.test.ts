import type { Finding } from "../../../search/fixed/fix-check";
import type { RunReply } from "../../../run/child/child-messages";
import { answerText } from "./fixed-answer";

const failed = { outcome: { token: "2a/re-election/1", violation: { title: "Somebody leads" } } } as RunReply;

function said(failedBefore: number): string {
  const found: Finding = { answer: "fixed", failed, runs: 101, runsBefore: 90, failedBefore };
  return String(answerText(found, "starter", false));
}

test("a failure that was frequent and is gone is fixed; of a rare one nobody can be sure", () => {
  expect(said(5)).toMatch(/^Fixed\.\n/);
  expect(said(1)).toMatch(/^Perhaps fixed\.\n[^]*too few to be sure, so run more seeds\.$/);
});

test("the answer fits the terminal", () => {
  const found: Finding = { answer: "fixed", failed, runs: 12, runsBefore: 7, failedBefore: 4 };
  const lines = String(answerText(found, "starter", false, 80)).split("\n");
  expect(lines.map(({ length }) => length <= 80)).toEqual([true, true, true]);
});
