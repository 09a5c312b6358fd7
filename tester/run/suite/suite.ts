/** Runs scenarios on many seeds and aggregates the results. */
import { KitFault, KitGap } from "../../base/fault";
import { machineSentence } from "../../base/machine-error";
import { labPart, protocolOfLab } from "../../course/registry";
import type { Role } from "../../submission/compiler/compile";
import type { PlannedScenario } from "../order/tally";
import type { SuiteResult } from "../result";
import type { SuiteJob, SuiteListener, SuiteOptions } from "./options";
import { RoleSuite } from "./role-suite";

/**
 * Runs scenarios on seeds, and notifies the listener as results arrive.
 *
 * Never rejects: an internal error is returned in the result's `fault`.
 */
export async function runSuiteWith(options: SuiteJob, listener: SuiteListener): Promise<SuiteResult> {
  const beganAtMs = performance.now();
  const suite: SuiteResult = { impl: options.impl, problems: [], scenarios: [], isInterrupted: false, wallMs: 0 };
  try {
    for (const group of groupsOf(options)) await runGroup(group, suite, options, listener);
  } catch (error) {
    suite.fault = faultText(error);
    if (error instanceof KitGap) suite.faultCause = "gap";
    else if (machineSentence(error) !== undefined) suite.faultCause = "machine";
  }
  suite.isInterrupted = options.signal?.aborted ?? false;
  if (!suite.isInterrupted && suite.scenarios.length > 0) {
    suite.leftOut = options.scenarios.length - suite.scenarios.length;
  }
  suite.wallMs = performance.now() - beganAtMs;
  return suite;
}

/** The scenarios that share a role and a protocol, and therefore a program. */
interface ScenarioGroup {
  role: Role;
  protocol: string;
  scenarios: PlannedScenario[];
}

function groupsOf({ scenarios, protocol }: SuiteOptions): ScenarioGroup[] {
  const groups = new Map<string, ScenarioGroup>();
  for (const role of new Set(["raft", ...scenarios.map(({ lab }) => labPart(lab).role)])) {
    for (const scenario of scenarios.filter(({ lab }) => labPart(lab).role === role)) {
      const spoken = protocol ?? protocolOfLab(scenario.lab);
      const key = `${role} ${spoken}`;
      if (!groups.has(key)) groups.set(key, { role, protocol: spoken, scenarios: [] });
      groups.get(key)!.scenarios.push(scenario);
    }
  }
  return [...groups.values()];
}

async function runGroup(
  { role, protocol, scenarios }: ScenarioGroup,
  suite: SuiteResult,
  options: SuiteJob,
  listener: SuiteListener,
): Promise<void> {
  if (suite.problems.length > 0 || suite.hasTakenLong || options.signal?.aborted) return;
  if (options.endsAfter !== undefined && suite.scenarios.some(options.endsAfter)) return;
  const part = new RoleSuite(role, scenarios, { ...options, protocol }, listener);
  try {
    suite.problems = await part.run();
  } finally {
    addResults(suite, part);
  }
  if (suite.problems.length > 0) listener.problems?.(suite.problems);
}

function addResults(suite: SuiteResult, part: RoleSuite): void {
  suite.submissionHash ??= part.hash;
  suite.scenarios.push(...part.results);
  if (part.buildWarnings.length > 0) (suite.buildWarnings ??= []).push(...part.buildWarnings);
  if (part.hasTakenLong) suite.hasTakenLong = true;
  if (part.coverage !== undefined && part.results.length > 0) (suite.coverage ??= []).push(part.coverage);
}

/** Describes a kit or machine error. Known errors get a short message, and others get their stack trace. */
export function faultText(error: unknown): string {
  if (error instanceof KitFault) return error.message;
  const sentence = machineSentence(error);
  if (sentence !== undefined) return sentence;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
