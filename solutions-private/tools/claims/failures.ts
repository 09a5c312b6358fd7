/** Finds a failure of each buggy Raft in the bank, with its inspected replay. */
import { chooseScenarios } from "../../../tester/course/choose-tests";
import { withRunReport, type ExplainedResult } from "../../../tester/explain/explain";
import { allMutants } from "../../programs/bank";
import type { Mutant } from "../../programs/change";
import { storedCatchers } from "../bank/plan/margins";
import { runsOf, type Trial } from "../mutate/trial";

const SEEDS_MAX = 8;

export const raftMutants: readonly Mutant[] = allMutants.filter(
  ({ lab, indistinguishable }) => lab.startsWith("2") && indistinguishable === undefined,
);

/** Returns undefined if the tests that should catch the mutant pass on their first seeds, or leave no trace. */
export async function inspectedFailure(
  { name, lab }: Mutant,
  trial: Trial,
  catchers: readonly string[] = storedCatchers()[name] ?? [lab],
): Promise<ExplainedResult | undefined> {
  const tests = chooseScenarios(catchers);
  for (const run of runsOf(tests, { kind: "count", count: SEEDS_MAX }, 1, true)) {
    const failure = await trial.failureOf(run);
    if (failure?.trace !== undefined) return withRunReport(await trial.inspected(failure));
  }
  return undefined;
}
