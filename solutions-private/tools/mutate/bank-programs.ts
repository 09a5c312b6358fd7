/** Runs the diagnosis on the bank's programs without mutating them. */
import { chooseScenarios } from "../../../tester/course/choose-tests";
import { defaultProtocol } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { Trace } from "../../../tester/engine/trace/trace";
import { brokenRules } from "../../../tester/explain/explainers";
import { sourcesOf } from "../../programs/bank";
import type { Changed, Variant } from "../../programs/change";
import { nameOfCell } from "../bank/matrix/cell";
import { ownRunsOf, type Part } from "../bank/matrix/part";
import { shuffled } from "../trust/order";
import { Subject } from "./subject";
import type { Trial } from "./trial";

export function subjectOf(changed: Changed): Subject {
  return new Subject(sourcesOf(changed), changed.protocol ?? defaultProtocol());
}

export function testsIn(parts: readonly Pick<Part, "runs">[]): Scenario[] {
  const names = [...new Set(parts.flatMap(({ runs }) => runs.map(nameOfCell)))];
  return names.length === 0 ? [] : chooseScenarios(names);
}

/**
 * The number of passing runs of a correct program, and the rules that the detectors wrongly report as broken in those
 * runs.
 */
export interface FalseFindings {
  runs: number;
  alarms: { name: string; token: string; rule: string; n: number; what: string }[];
}

export async function falseFindingsOf(trial: Trial, variant: Variant, count: number): Promise<FalseFindings> {
  const all = ownRunsOf(variant, Math.ceil(count / ownRunsOf(variant, 1).length));
  const silence: FalseFindings = { runs: 0, alarms: [] };
  for (const { lab, scenario, seed } of shuffled(all, (run) => JSON.stringify([variant.name, run])).slice(0, count)) {
    const { outcome, trace } = await trial.run({ lab, scenario, seed, edits: "", trace: "always" });
    if (outcome.verdict !== "pass") continue;
    silence.runs++;
    for (const { rule, n, what } of brokenRules(Trace.parse(trace!).events))
      silence.alarms.push({ rule, n, what, name: variant.name, token: outcome.token });
  }
  return silence;
}
