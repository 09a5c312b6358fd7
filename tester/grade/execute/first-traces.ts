/** Fetches the long traces that a grade needs for its diagnoses: one for each law that a lab part has broken. */
import { GivenUp, KitFault } from "../../base/fault";
import { groupBy } from "../../base/group-by";
import { GRADED_TRACE_MAX } from "../../run/limits";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import type { Runner } from "../../run/runner";
import { isHiddenSeed, type LabPlan } from "../plan";

/** Repeats the first failure of each law, if its trace was too long to keep. It prefers a public one. */
export async function withFirstTraces(suite: SuiteResult, { tests }: LabPlan, runner: Runner): Promise<SuiteResult> {
  const isOpen = ({ scenario, shown }: ScenarioResult): boolean =>
    tests.some(
      (test) => test.name === scenario && test.points > 0 && !test.isHidden && !isHiddenSeed(test, shown!.seed),
    );
  const failed = suite.scenarios.filter(({ shown }) => shown?.violation !== undefined);
  const laws = groupBy(failed, ({ shown }) => shown!.violation!.law);
  const firsts = [...laws.values()].map((alike) => alike.find(isOpen) ?? alike[0]);
  const scenarios: ScenarioResult[] = [];
  for (const result of suite.scenarios) {
    const isWanted = result.traceExceeds !== undefined && firsts.includes(result);
    scenarios.push(isWanted ? await withTrace(result, runner) : result);
  }
  return { ...suite, scenarios };
}

/** The verdict stands if the run can't be repeated. */
async function withTrace(result: ScenarioResult, runner: Runner): Promise<ScenarioResult> {
  const { lab, scenario, seed, edits, traceHash } = result.shown!;
  const run = { lab, scenario, seed, edits, traceMax: GRADED_TRACE_MAX };
  try {
    const { outcome, trace, traceExceeds } = await runner.run({ ...run, trace: "unless passed" });
    // A diagnosis is cached for its outcome, and the earlier one was made without the trace.
    return outcome.traceHash === traceHash ? { ...result, shown: { ...result.shown! }, trace, traceExceeds } : result;
  } catch (error) {
    if (error instanceof GivenUp || error instanceof KitFault) return result;
    throw error;
  }
}
