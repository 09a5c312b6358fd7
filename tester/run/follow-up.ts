/** The follow-ups of a passing run: its audits and, in some tests, walks (runs with random faults). */
import { cpuMs } from "../base/platform/cpu-clock";
import type { Scenario } from "../course/scenario";
import type { Bootable } from "../engine/realm/mailbox";
import { brief } from "../engine/trace/brief";
import { isAudit, printEdits } from "../engine/trace/edit";
import { stallsIn, THREAD } from "../engine/trace/stalls";
import { Auditor } from "./audit/auditor";
import type { RunOptions } from "./playthrough";
import { runOnce, type Run } from "./run";
import { searchByWalks, walkEventsOf } from "./search/walks";

/** If a replayed audit passes, it is retried from this many events, since a code change may have shifted the event numbers. */
const AUDITED_AGAIN = 6;

/** The maximum number of characters that a warning quotes from a failure. */
const WHAT_MAX = 300;

interface FurtherRuns {
  failed: Run | undefined;
  runs: number;
}

const NONE: FurtherRuns = { failed: undefined, runs: 0 };

/**
 * Returns the first follow-up that doesn't pass, or else the original run. The outcome includes the count and CPU time of all
 * follow-ups. The result is a pure function of the passing run's token.
 */
export async function followUp(loaded: Bootable, scenario: Scenario, passed: Run, options: RunOptions): Promise<Run> {
  const { seed } = passed.outcome;
  const isAudited = scenario.abilities?.isAudited === true;
  const hasWalks = passed.edited.all.length === 0 && walkEventsOf(scenario) > 0;
  if (!isAudited && !hasWalks) return passed;
  const before = cpuMs();
  const audits = isAudited ? await audit(loaded, scenario, passed, options) : NONE;
  const walks = hasWalks && audits.failed === undefined ? await searchByWalks(loaded, scenario, seed, options) : NONE;
  const failed = audits.failed ?? walks.failed;
  // Stalls come last. They may cost no points, and must then hide no failure that does.
  const stalls = isAudited && failed === undefined ? await stall(loaded, scenario, passed, options) : NONE;
  const shown =
    failed ?? (scenario.abilities?.stallsCount ? stalls.failed : undefined) ?? noting(passed, stalls.failed);
  const spentMs = passed.outcome.cpuMs + cpuMs() - before;
  const { goals } = passed.outcome;
  return {
    ...shown,
    outcome: {
      ...shown.outcome,
      ...(goals && { goals }),
      followUps: audits.runs + walks.runs + stalls.runs,
      cpuMs: spentMs,
    },
  };
}

async function stall(loaded: Bootable, scenario: Scenario, passed: Run, options: RunOptions): Promise<FurtherRuns> {
  if (passed.edited.all.some(isAudit)) return NONE;
  const auditor = new Auditor(loaded, scenario, passed.outcome.seed, options);
  return { failed: await auditor.stall(passed.trace.events, passed.edited.all), runs: auditor.count };
}

/** Reports a failure that costs no points as a warning at its last stall. One that needs no stall has no line to warn of. */
function noting(passed: Run, failed: Run | undefined): Run {
  const last = failed?.outcome.verdict === "fail" ? stallsIn(failed.trace.events).at(-1) : undefined;
  if (last === undefined) return passed;
  const { token, violation } = failed!.outcome;
  const [, file, line] = /^([^]*):(\d+)$/.exec(last.stall.place)!;
  const text = `a run fails if a ${THREAD} is delayed here. ${brief(violation!.what, WHAT_MAX)}`;
  const warnings = [{ file, line: Number(line), text, token }, ...(passed.outcome.warnings ?? [])];
  return { ...passed, outcome: { ...passed.outcome, warnings } };
}

/** Audits the run, after removing any audit from its edits. If that audit named continuations, the same ones are played. */
async function audit(loaded: Bootable, scenario: Scenario, passed: Run, options: RunOptions): Promise<FurtherRuns> {
  const { seed } = passed.outcome;
  const plain = passed.edited.all.filter((edit) => !isAudit(edit));
  const isAgain = plain.length < passed.edited.all.length;
  const base = isAgain ? await runOnce(loaded, scenario, seed, printEdits(plain), options) : passed;
  if (base.outcome.verdict !== "pass") return { failed: base, runs: 0 };
  const auditor = new Auditor(loaded, scenario, seed, options, isAgain ? AUDITED_AGAIN : undefined);
  const takeover = passed.edited.last("isolation", "sequel");
  const { events } = base.trace;
  const failed = await (takeover?.kind === "sequel"
    ? auditor.continueLike(takeover, events, plain)
    : auditor.audit(events, plain));
  return { failed, runs: auditor.count };
}
