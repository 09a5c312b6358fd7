/**
 * Plays the extra runs that follow a passing run, phase by phase. `Suspicions` decides which of their failures count,
 * and which are only warnings.
 *
 * They happen inside the request for one seed, so they depend on neither the order of runs nor the number of jobs. Each
 * has its own limits on time and memory. A failed one is repeated from its token before it is reported, so the report
 * shows exactly what a replay will. The exception is a long one that was played from that very token.
 */
import { cpuMs } from "../base/platform/cpu-clock";
import { mayHaveFollowUps, type Scenario } from "../course/scenario";
import type { Bootable } from "../engine/runtime/mailbox";
import type { FollowUpPlan } from "../run/child/child-messages";
import type { RunOutcome } from "../run/outcome";
import type { Run } from "../run/run-once";
import type { RunOptions } from "../run/run-options";
import { withFailedAudit, withUnfinishedAudit, withWarning } from "../run/warnings";
import { worstOf } from "../run/worst";
import { isFailure } from "../score/run";
import { audits, stalls } from "./audits/phases";
import { familyOf } from "./family";
import { Stopped, unlessStopped, zeroOrOne, type Phase, type PhaseContext } from "./phase";
import { Suspicions } from "./suspicions";
import { walks } from "./walks/walker";

/** A flood is an extra run that exceeded a budget. Checking it for harm is slow, so `Suspicions` may postpone that. */
const floods: Phase = {
  applies: ({ options }) => options.suspicions.floods.length > 0,
  async play({ options: { suspicions } }) {
    let failed: Run | undefined;
    for (const edits of suspicions.floods) failed ??= await suspicions.charge(edits);
    return { failed: zeroOrOne(failed), runs: 0 };
  },
};

/** A phase whose failures may be only warnings comes last, so that it can't hide a failure that costs points. */
const PHASES: readonly Phase[] = [audits, walks, floods, stalls];

/**
 * Returns an extra run that counts against the program, or else the original run. The outcome includes the count and
 * CPU time of all extra runs, their warnings, and the families that failed. The result is a pure function of the
 * passing run's token and the options.
 */
export async function runFollowUps(
  loaded: Bootable,
  scenario: Scenario,
  original: Run,
  requested: RunOptions & FollowUpPlan,
): Promise<Run> {
  const { passed, unchecked } = splitOffUncheckedFailure(original);
  const options = { ...requested, ignoresUnchecked: unchecked.length > 0, begins: stopping(requested) };
  const suspicions = new Suspicions(loaded, scenario, original.outcome.seed, options, options.audits !== "all");
  const context = { loaded, scenario, passed, options: { ...options, suspicions } };
  if (!mayHaveFollowUps(scenario) || !PHASES.some((phase) => phase.applies(context))) return original;
  const startCpuMs = cpuMs();
  const { failed, warned, statistics } = await playPhases(context);
  failed.push(...unchecked);
  const reportedRun = worstOf(failed) ?? { ...passed, outcome: warned };
  const { goals } = passed.outcome;
  return {
    ...reportedRun,
    outcome: {
      ...suspicions.warnings.reduceRight(withWarning, reportedRun.outcome),
      ...(goals && { goals }),
      ...collectFailedFamilies(failed),
      ...statistics,
      cpuMs: passed.outcome.cpuMs + cpuMs() - startCpuMs,
    },
  };
}

/** Returns the runs that cost points, the passing outcome with at most one new warning, and the phases' statistics. */
async function playPhases(context: PhaseContext) {
  const { scenario, passed, options } = context;
  const failed: Run[] = [];
  const statistics = { followUps: 0 };
  let warned = passed.outcome;
  for (const phase of PHASES) {
    const isWanted = failed.length === 0 || (phase.followsFailures && options.audits === "all");
    const results = isWanted && phase.applies(context) && (await unlessStopped(phase.play(context)));
    if (!results) continue;
    statistics.followUps += results.runs;
    Object.assign(statistics, results.reported);
    // The first warning stays, unless a phase that may only warn has one.
    if (results.unfinished !== undefined && (warned === passed.outcome || phase.costsPoints))
      warned = withUnfinishedAudit(passed.outcome, results.unfinished);
    const first = results.failed.at(0);
    if (phase.costsPoints?.(scenario) ?? true) failed.push(...results.failed);
    else if (first) warned = withFailedAudit(passed.outcome, first.outcome, first.trace);
  }
  return { failed, warned, statistics };
}

/** Makes the extra run with the number `stopsBefore`, and all later ones, throw `Stopped` as they begin. */
function stopping({ stopsBefore = Infinity, begins }: RunOptions & FollowUpPlan): RunOptions["begins"] {
  let begun = 0;
  return (edits) => {
    if (++begun >= stopsBefore) throw new Stopped();
    begins?.(edits);
  };
}

/**
 * A run may break only "unchecked" laws, invariants that the course's original tests don't check. It then plays to its
 * end, and `whole` holds its full trace. This returns it both as a passing run and as a failure, so that it still gets
 * its follow-ups. Otherwise one bug would hide the others.
 */
function splitOffUncheckedFailure(original: Run): { passed: Run; unchecked: Run[] } {
  if (original.whole === undefined) return { passed: original, unchecked: [] };
  return {
    passed: { ...original, trace: original.whole, outcome: { ...original.outcome, verdict: "pass" } },
    unchecked: [original],
  };
}

function collectFailedFamilies(failed: readonly Run[]): Pick<RunOutcome, "failedFamilies"> {
  const families = failed.flatMap(({ outcome }) =>
    isFailure(outcome) ? (outcome.failedFamilies ?? [familyOf(outcome.edits)]) : [],
  );
  return families.length === 0 ? {} : { failedFamilies: [...new Set(families)] };
}
