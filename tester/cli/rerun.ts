/**
 * Reruns the run that a token (its replay text, such as `2a/initial-election/7`) names, for commands such as `replay`
 * and `hint`.
 */
import { runSuite } from "../run/suite-in-children";
import type { ChooseDelivery } from "../run/debugger/in-process";
import type { Program } from "../engine/runtime/program";
import type { Problem, ScenarioResult, SuiteResult } from "../run/result";
import type { SeedChoice } from "../course/tiers";
import type { ChosenRun } from "./choose";
import { interruptSignal } from "./interrupt";
import { saveFailure } from "./saved-failure";
import { saveRun } from "./student-suite/saved-runs";

export interface Rerun extends SuiteResult {
  /** The type check's warnings. */
  warnings?: readonly Problem[];
}

export function seedsOf({ run }: ChosenRun): SeedChoice {
  return { kind: "range", first: run.seed, last: run.seed };
}

/**
 * Reruns a token's run in a monitored child process, and retains its trace even if it passes. A failure is saved for
 * later commands, unless `environment` is given.
 *
 * @param inspects for which results to also record the servers' fields and the executed lines
 * @param environment extra environment variables for the program
 */
export async function rerunInChild(
  chosen: ChosenRun,
  impl: string,
  inspects?: "failed" | "all",
  environment?: Readonly<Record<string, string>>,
): Promise<Rerun> {
  const { run, scenario } = chosen;
  const options = {
    impl,
    protocol: run.protocol,
    scenarios: [scenario],
    seeds: seedsOf(chosen),
    base: run.seed,
    edits: run.edits,
    jobs: 1,
    keepGoing: false,
    traceAlways: true,
    signal: interruptSignal(),
    inspects,
    environment,
  };
  const saveIfFailed = (result: ScenarioResult, program: Program): void => {
    saveFailure(impl, result, program);
    if (result.verdict === "fail") saveRun(impl, result.shown!.token);
  };
  const warnings: Problem[] = [];
  const suite = await runSuite(options, {
    warnings: (found) => warnings.push(...found),
    ...(environment === undefined && { scenario: saveIfFailed }),
  });
  return { ...suite, warnings };
}

/** Executes a run in this process, for a debugger. `choose` picks the event at which to pause. */
export function rerunInThisProcess(
  { run, scenario }: ChosenRun,
  impl: string,
  choose?: ChooseDelivery,
): Promise<SuiteResult> {
  // oxlint-disable-next-line typescript/no-require-imports -- load the simulator only when it is needed
  const { runInProcess } = require("../run/debugger/in-process") as typeof import("../run/debugger/in-process");
  return runInProcess(impl, scenario, run.seed, run.edits, { choose, protocol: run.protocol });
}
