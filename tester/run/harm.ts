/**
 * Finds out whether a violation in an audit or a walk does harm. The run is played again, and goes on past it
 * (docs/internals/search.md#only-harm-costs-points).
 */
import { cpuMs } from "../base/platform/cpu-clock";
import type { Scenario } from "../course/scenario";
import type { Bootable } from "../engine/realm/mailbox";
import { kindOfCheck } from "../laws/check-kinds";
import { lawsOf, protocolOf } from "../protocols/protocols";
import type { RunOptions } from "./execution";
import type { Harm } from "./outcome";
import { playRun, type Run } from "./run";

/** Whether the run got as far as an audit, or is a walk. */
export function isExtraRun({ edited, outcome }: Run): boolean {
  return edited.last("walk") !== undefined || outcome.auditedAtUs !== undefined;
}

/** Adds `harm` to the outcome of a run whose violation is no wrong result itself. */
export async function withHarm(loaded: Bootable, scenario: Scenario, run: Run, options: RunOptions): Promise<Run> {
  const { outcome } = run;
  const { verdict, violation, seed, edits } = outcome;
  const laws = lawsOf(protocolOf(loaded.program.protocol), scenario.laws);
  if (verdict !== "fail" || kindOfCheck(violation!.law, laws) === "wrong result") return run;
  const before = cpuMs();
  // An error in shared realms would prove nothing.
  const { last } = await playRun(loaded, scenario, seed, edits, {
    ...options,
    isShared: false,
    goesOnAtUs: violation!.atUs,
  });
  const { failure } = last;
  let harm: Harm = "none";
  if (failure !== undefined && failure.unknown === undefined)
    harm = kindOfCheck(failure.law, laws) === "deadline" ? "stuck" : "wrong result";
  return { ...run, outcome: { ...outcome, harm, cpuMs: outcome.cpuMs + cpuMs() - before } };
}
