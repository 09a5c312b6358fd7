/**
 * Plays the follow-ups of a passing run. They are extra runs: audits, which replay the run up to some event and then
 * inject faults, and in some tests walks, which inject random faults from the start. The order is audits, walks, and
 * then audits with stalls (delays of single threads). `Suspicions` decides which failures cost points and which are
 * only warnings.
 *
 * Follow-ups happen inside the request for one seed, so they depend on neither the order of runs nor the number of
 * jobs. Each has its own limits on time and memory. A failed one is repeated from its token (the text that replays a
 * run) before it is reported, so the report shows exactly what a replay will. The exception is a long one that was
 * played from that very token.
 */
import { cpuMs } from "../base/platform/cpu-clock";
import { walkEventsOf, type Scenario } from "../course/scenario";
import type { Bootable } from "../engine/runtime/mailbox";
import { isAudit, printEdits } from "../engine/trace/edit";
import { summarizeLocks } from "../engine/trace/stalls";
import { languageOf } from "../submission/languages";
import { mergeGoals } from "../laws/goals/goal";
import { isFailure } from "../score/run";
import { Auditor, type AuditorOptions } from "./audits/auditor";
import { familyOf } from "./family";
import { withFailedAudit, withUnfinishedAudit, withWarning } from "../run/warnings";
import type { FollowUpPlan } from "../run/child/child-messages";
import type { RunOutcome } from "../run/outcome";
import type { RunOptions } from "../run/run-options";
import { runOnce, type Run } from "../run/run-once";
import { searchByWalks } from "./walks/walker";
import { Suspicions } from "./suspicions";
import { worstOf } from "../run/worst";

/**
 * If a replayed audit passes, it is retried from this many events, since a code change may have shifted the event
 * numbers.
 */
const RETRY_STARTING_EVENTS = 6;

type FollowUpOptions = RunOptions & FollowUpPlan;

class Stopped extends Error {}

/** Makes the follow-up with the number `stopsBefore`, and all later ones, throw `Stopped` as they begin. */
function withStopLimit(options: FollowUpOptions): FollowUpOptions {
  const { stopsBefore = Infinity, begins } = options;
  let begun = 0;
  return {
    ...options,
    begins: (edits) => {
      if (++begun >= stopsBefore) throw new Stopped();
      begins?.(edits);
    },
  };
}

async function unlessStopped<T>(work: Promise<T>, fallback: T): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof Stopped) return fallback;
    throw error;
  }
}

interface FollowUpResults {
  /** The runs that didn't pass. */
  failed: Run[];
  runs: number;
  /** The token of a run that ended early. */
  unfinished?: string | undefined;
  // Statistics to copy into the final outcome.
  reported?: Pick<RunOutcome, "auditGoals" | "locks">;
}

const NO_RESULTS: FollowUpResults = { failed: [], runs: 0 };

/**
 * Returns a follow-up that counts against the program, or else the original run. The outcome includes the count and CPU
 * time of all follow-ups, their warnings, and the families that failed. The result is a pure function of the passing
 * run's token and the options.
 */
export async function runFollowUps(
  loaded: Bootable,
  scenario: Scenario,
  original: Run,
  requested: FollowUpOptions,
): Promise<Run> {
  const { passed, unchecked } = splitOffUncheckedFailure(original);
  const plan = withStopLimit({ ...requested, ignoresUnchecked: unchecked.length > 0 });
  const suspicions = new Suspicions(loaded, scenario, original.outcome.seed, plan, plan.audits !== "all");
  const options = { ...plan, suspicions };
  const isAudited = scenario.abilities?.isAudited === true;
  // Walks follow only the test's own run, not one with edits (changes to its schedule).
  const hasWalks = passed.edited.all.length === 0 && walkEventsOf(scenario) > 0;
  if (!hasAudits(loaded, scenario) && !hasWalks) return original;
  const startCpuMs = cpuMs();
  const audits = isAudited ? await unlessStopped(runAudits(loaded, scenario, passed, options), NO_RESULTS) : NO_RESULTS;
  const shouldContinue = audits.failed.length === 0 || options.audits === "all";
  const walks =
    hasWalks && shouldContinue
      ? await unlessStopped(runWalks(loaded, scenario, passed, options), NO_RESULTS)
      : NO_RESULTS;
  const failed = [...audits.failed, ...walks.failed];
  await addHarmfulFlood(failed, suspicions);
  // Audits with stalls come last. Unless the course sets `stallsCount`, their failures are only warnings, and must not
  // hide a failure that costs points.
  const stalls =
    failed.length === 0
      ? await unlessStopped(runStallAudits(loaded, scenario, passed, options), NO_RESULTS)
      : NO_RESULTS;
  if (scenario.abilities?.stallsCount) failed.push(...stalls.failed);
  failed.push(...unchecked);
  const [unfinished] = [stalls, audits, walks].flatMap((each) => each.unfinished ?? []);
  const reportedRun = worstOf(failed) ?? withStallWarning(passed, { ...stalls, unfinished });
  const spentMs = passed.outcome.cpuMs + cpuMs() - startCpuMs;
  const { goals } = passed.outcome;
  return {
    ...reportedRun,
    outcome: {
      ...suspicions.warnings.reduceRight(withWarning, reportedRun.outcome),
      ...(goals && { goals }),
      ...audits.reported,
      ...stalls.reported,
      ...collectFailedFamilies(failed),
      followUps: audits.runs + walks.runs + stalls.runs,
      cpuMs: spentMs,
    },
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

function zeroOrOne(run: Run | undefined): Run[] {
  return run === undefined ? [] : [run];
}

async function runWalks(
  loaded: Bootable,
  scenario: Scenario,
  passed: Run,
  options: AuditorOptions & FollowUpPlan,
): Promise<FollowUpResults> {
  const walked = await searchByWalks(loaded, scenario, passed.outcome.seed, options);
  return { ...walked, failed: zeroOrOne(walked.failed) };
}

/**
 * A flood is an extra run that exceeded a budget, and checking it for harm is slow, so that was postponed. This checks
 * the floods one at a time, until there is a failure.
 */
async function addHarmfulFlood(failed: Run[], suspicions: Suspicions): Promise<void> {
  for (const edits of suspicions.floods)
    if (failed.length === 0) failed.push(...zeroOrOne(await suspicions.charge(edits)));
}

/**
 * A test with a `race` has a single server. Its only audit is the one with stalls, which needs a language with threads.
 */
function hasAudits({ program }: Bootable, { abilities }: Scenario): boolean {
  return abilities?.isAudited === true || (abilities?.race !== undefined && languageOf(program)?.hasThreads === true);
}

async function runStallAudits(
  loaded: Bootable,
  scenario: Scenario,
  passed: Run,
  options: AuditorOptions,
): Promise<FollowUpResults> {
  if (!hasAudits(loaded, scenario) || passed.edited.all.some(isAudit)) return NO_RESULTS;
  const auditor = new Auditor(loaded, scenario, passed.outcome.seed, options);
  return {
    failed: zeroOrOne(await auditor.stall(passed.trace.events, passed.edited.all)),
    runs: auditor.count,
    unfinished: auditor.unfinished,
    // In a service's test, leave out the locks of the Raft underneath: earlier lab parts have stalled those.
    reported: summarizeLocks(
      auditor.locks.filter(({ isInReplica }) => !isInReplica || (scenario.role ?? "raft") === "raft"),
    ),
  };
}

function withStallWarning(passed: Run, { failed, unfinished }: FollowUpResults): Run {
  if (failed.length > 0)
    return { ...passed, outcome: withFailedAudit(passed.outcome, failed[0].outcome, failed[0].trace) };
  return unfinished === undefined ? passed : { ...passed, outcome: withUnfinishedAudit(passed.outcome, unfinished) };
}

/**
 * Audits a passing run. The run may itself be an audit that a student replays, and that passes after a code change. The
 * audit is then removed from its edits, and similar audits are tried from other events. If it played stories (scripted
 * sequences of faults), the same ones are played.
 */
async function runAudits(
  loaded: Bootable,
  scenario: Scenario,
  passed: Run,
  options: AuditorOptions & FollowUpPlan,
): Promise<FollowUpResults> {
  const { seed } = passed.outcome;
  const editsWithoutAudit = passed.edited.all.filter((edit) => !isAudit(edit));
  const isReplayedAudit = editsWithoutAudit.length < passed.edited.all.length;
  const base = isReplayedAudit ? await runOnce(loaded, scenario, seed, printEdits(editsWithoutAudit), options) : passed;
  if (base.outcome.verdict !== "pass") return { failed: [base], runs: 0 };
  const auditor = new Auditor(loaded, scenario, seed, options, isReplayedAudit ? RETRY_STARTING_EVENTS : undefined);
  const replayedAudit = passed.edited.last("isolation", "continuation");
  const { events } = base.trace;
  const failed: Run[] = [];
  if (replayedAudit?.kind === "continuation")
    failed.push(...zeroOrOne(await auditor.retryFromOtherEvents(replayedAudit, { events, edits: editsWithoutAudit })));
  else if (options.audits === "all")
    await unlessStopped(addAll(auditor.failures(events, editsWithoutAudit), failed), undefined);
  else failed.push(...zeroOrOne(await auditor.findFirstFailure(events, editsWithoutAudit)));
  const auditGoals = mergeGoals(auditor.goals);
  const { count: runs, unfinished } = auditor;
  return { failed, runs, unfinished, reported: auditGoals.length > 0 ? { auditGoals } : {} };
}

async function addAll(runs: AsyncIterable<Run>, to: Run[]): Promise<void> {
  for await (const run of runs) to.push(run);
}
