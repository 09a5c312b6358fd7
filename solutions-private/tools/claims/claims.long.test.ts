/** Holds the diagnosis against the servers' own fields. `npm run tools -- claims` does that for the whole bank. */
import type { ExplainedResult } from "../../../tester/explain/explain";
import { findCode } from "../../../tester/explain/locate/find-code";
import { traceOf } from "../../../tester/explain/parsed-trace";
import { brokenRules } from "../../../tester/explain/raft/diagnose";
import { allVariants } from "../../programs/bank";
import { trialOf } from "../mutate/bank-programs.fixture";
import { claimsIn } from "./claims";
import { inspectedFailure, raftMutants } from "./failures";
import { checkedClaims, fieldsOf } from "./main";

async function failureOf(name: string, catchers?: string[]): Promise<ExplainedResult> {
  const mutant = raftMutants.find((each) => each.name === name)!;
  return (await inspectedFailure(mutant, trialOf(mutant), catchers))!;
}

function markedLine(failure: ExplainedResult): string | undefined {
  const { site } = findCode(failure);
  return site?.source[site.line - 1];
}

test.each(["up-to-date-by-length-only", "vote-not-saved-with-a-snapshot"])(
  "the fields of %s confirm the sentences about it",
  async (name) => {
    const verdicts = checkedClaims(await failureOf(name)).map(({ holds }) => holds);
    expect([verdicts.includes(true), verdicts.includes(false)]).toEqual([true, false]);
  },
);

test.each(allVariants)("the fields of $name show no mistake", async (variant) => {
  const run = { lab: "2d", scenario: "random-faults", seed: 1, edits: "", trace: "always", inspects: true } as const;
  const { outcome, trace, states } = await trialOf(variant).run(run);
  expect(brokenRules(traceOf(outcome, trace!).events, states)).toEqual([]);
});

test("a save that drops the vote is blamed, and the check sees through the claim that the vote is gone", async () => {
  const failure = await failureOf("vote-not-saved-with-a-snapshot");
  const diagnosis = failure.runReport!.diagnosis!;
  const [first] = diagnosis.broken;
  expect(first.what).toMatch(/still has its vote for S\d in term \d+ in memory/);
  expect(markedLine(failure)).toContain("JSON.stringify");

  const what = first.what.replace(/still has its vote for (S\d in term \d+).*/, "had saved the vote for $1");
  const guess = { ...diagnosis, broken: [{ ...first, what }] };
  expect(claimsIn(guess, fieldsOf(failure))).toContainEqual({ text: what, holds: false });
});

test("a log that is cut without a conflict gets the line that cut it", async () => {
  // In its usual test, this bug floods the network, which takes a hundred times as long to replay.
  const failure = await failureOf("refusal-cuts-back-to-the-commit-index", ["2b/late-append-entries"]);
  expect(failure.runReport!.diagnosis!.broken[0].rule).toBe("refusal-changes-nothing");
  expect(markedLine(failure)).toContain("this.log = this.log.slice(0, this.commitIndex");
});
