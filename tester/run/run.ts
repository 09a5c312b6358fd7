/** Executes one run and builds its outcome. */
import { getOrInsert } from "../base/get-or-insert";
import { cpuMs } from "../base/platform/cpu-clock";
import { tokenIn, type Scenario } from "../course/scenario";
import type { ClusterEngine } from "../engine/cluster/cluster";
import type { Bootable } from "../engine/runtime/mailbox";
import { editsOf, printEdits } from "../engine/trace/edit";
import { serverOf } from "../engine/trace/event";
import type { Edits } from "../engine/trace/edits";
import { roundsOf } from "../engine/trace/stalls";
import type { Trace } from "../engine/trace/trace";
import { resultsOfGoals } from "../laws/goals/goal";
import { IndexedRun } from "../laws/goals/run-view";
import { classOfCheck } from "../laws/check-kinds";
import { submissionErrors } from "../laws/submission-errors";
import type { LawResult } from "../laws/violation";
import { lawsOf, protocolOf } from "../protocols/protocols";
import { UNCHECKED } from "../score/families";
import type { Language } from "../submission/language";
import { languageOf } from "../submission/languages";
import { LONG_EVENTS } from "./limits";
import type { RunOutcome, RunStats } from "./outcome";
import { Execution, type RunOptions } from "./execution";
import { withUnfinishedAudit } from "./audit/stall-warnings";
import { describeStalls, suspectStalls } from "./audit/stall-report";
import { describeLastEvents, printedBefore, withoutKitWarnings } from "./last-events";
import { stuckClerk } from "./order/stuck-clerk";
import { verdictOfLawResult } from "./verdict";
import { discard, withoutTimers } from "../engine/trace/timers";
import { keepSteps } from "../engine/trace/steps";

/** A finished run. `edited` holds its edits, and those that could be applied next. */
export interface Run {
  outcome: RunOutcome;
  trace: Trace;
  edited: Edits;
  /** Set if the run broke only unchecked laws. `trace` then ends at the first violation, and this is all of it. */
  whole?: Trace | undefined;
}

/** The executions of a run. They are the same one, unless the run has a power cut. */
interface Played {
  first: Execution;
  last: Execution;
}

export async function playRun(...run: ConstructorParameters<typeof Execution>): Promise<Played> {
  const [, , , , { states }] = run;
  const first = new Execution(...run);
  await first.fromTheStart();
  const powerCut = first.edited.last("powerCut");
  if (powerCut === undefined || (first.violation !== undefined && first.trace.events.length - 1 <= powerCut.n))
    return { first, last: first };
  while ((states?.at(-1)?.n ?? 0) > powerCut.n) states!.pop();
  const last = new Execution(...run);
  await last.afterPowerCut(first.trace.events);
  return { first, last };
}

const confirmedLaws = new WeakMap<Bootable["program"], Set<string>>();

/** Returns the laws that a program has broken with the same trace in shared and in fresh realms. */
function confirmedLawsOf({ program }: Bootable): Set<string> {
  return getOrInsert(confirmedLaws, program, () => new Set());
}

/**
 * Whether a run in shared realms must be repeated, which costs three times as much as the run. An error may come from a
 * frozen built-in, whatever caused the earlier ones.
 */
function needsFreshRealms(loaded: Bootable, { violation }: Execution): boolean {
  if (violation === undefined) return false;
  return violation.law === submissionErrors.name || !confirmedLawsOf(loaded).has(violation.law);
}

/** Repeats a run that failed in shared realms. @throws Error unless it fails again, with the same trace */
async function inFreshRealms(
  { first, last }: Played,
  [loaded, scenario, seed, edits, options]: Parameters<typeof runOnce>,
): Promise<Run> {
  const sharedHash = last.trace.hash();
  for (const { trace } of [first, last]) discard(trace.events);
  const run = await runOnce(loaded, scenario, seed, edits, { ...options, isShared: false });
  const { verdict, violation, traceHash, token } = run.outcome;
  if (verdict === "pass") throw new Error(`${token} fails only in shared realms`);
  if (traceHash !== sharedHash) throw new Error(`${token} fails in another way in shared realms`);
  if (violation !== undefined) confirmedLawsOf(loaded).add(violation.law);
  return run;
}

/**
 * Executes one run. Except for its CPU time, the result is a pure function of submission, scenario, seed and edits.
 *
 * @throws Error if the kit or the scenario is at fault, or if fresh realms don't repeat a failure in shared ones
 */
export async function runOnce(
  loaded: Bootable,
  scenario: Scenario,
  seed: number,
  edits: string,
  options: RunOptions = {},
): Promise<Run> {
  const before = cpuMs();
  const played = await playRun(loaded, scenario, seed, edits, options);
  return finishRun(played, before, [loaded, scenario, seed, edits, options]);
}

/** @param before the CPU time at which the run began, in ms */
async function finishRun(
  { first, last }: Played,
  before: number,
  [loaded, scenario, seed, edits, options = {}]: Parameters<typeof runOnce>,
): Promise<Run> {
  if (options.isShared && needsFreshRealms(loaded, last)) {
    const run = await inFreshRealms({ first, last }, [loaded, scenario, seed, edits, options]);
    return { ...run, outcome: { ...run.outcome, cpuMs: cpuMs() - before } };
  }
  const goals = goalsOf(scenario, last);
  const spentMs = cpuMs() - before;
  const { failure: violation, cluster } = last;
  const { trace, whole } = cutAtFailure(last, options);
  const { lab, name } = scenario;
  const { protocol, isHunt } = loaded.program;
  const language = languageOf(loaded.program);
  const outcome: RunOutcome = {
    token: tokenIn(scenario, { protocol, seed, edits }),
    lab,
    scenario: name,
    seed,
    edits,
    ...endingOf(reword(violation, trace, language), trace, cluster, isHunt),
    ...outputBefore(violation, trace, cluster, language),
    ...languageOfFailure(violation, language),
    ...(isUnsafe(violation, scenario, protocol) && { breaksSafety: true }),
    ...(whole && { failedFamilies: [UNCHECKED] }),
    stats: statsOf(cluster, last.trace),
    ...goals,
    marks: cluster.marks.all,
    storm: verdictOfLawResult(last.violation) === "fail" ? cluster.storm : undefined,
    auditedAtUs: first.auditedAtUs ?? last.auditedAtUs,
    ...(last.playback && { skippedSteps: last.playback.skippedCount(violation !== undefined) }),
    ...printsIn(last.trace),
    ...warningsOf(last),
    traceHash: options.skipsHash && violation === undefined ? "" : trace.hash(),
    cpuMs: spentMs,
  };
  if (last.isCutShort && violation === undefined)
    return { outcome: withUnfinishedAudit(outcome, outcome.token), trace, edited: first.edited };
  if (outcome.verdict === "fail" && trace.events.some(({ kind }) => kind === "stall")) {
    const plainly = { ...options, states: undefined, around: undefined, ignoresUnchecked: whole === undefined };
    const control = await runOnce(loaded, scenario, seed, withoutStalls(first), plainly);
    Object.assign(outcome, stallsToBlame(trace, control));
    outcome.cpuMs += control.outcome.cpuMs;
  }
  return { outcome, trace, whole, edited: first.edited };
}

/** Returns the edits of the same run without its stalls. */
function withoutStalls({ playback, cluster, edited }: Execution): string {
  if (playback !== undefined)
    return editsOf({ ...playback.list, steps: keepSteps(playback.list.steps, ({ kind }) => kind !== "stall") });
  const only = roundsOf(cluster.stalls!.played);
  return printEdits(edited.all.map((edit) => (edit.kind === "continuation" ? { ...edit, only } : edit)));
}

/** Reports expect a failed run's trace and states to end at the violation, even if the run went on. */
function cutAtFailure(
  { violation, unchecked, trace }: Execution,
  { states = [] }: RunOptions,
): Pick<Run, "trace" | "whole"> {
  if (violation !== undefined || unchecked === undefined) return { trace };
  const last = states.findIndex(({ n }) => n >= unchecked.n);
  if (last >= 0) states.splice(last, Infinity, { ...states[last], n: unchecked.n });
  return { trace: trace.upTo(unchecked.n), whole: trace };
}

/** A passing run has reached its required goals, since a law checks those. */
function goalsOf({ goals = [] }: Scenario, played: Execution): Pick<RunOutcome, "goals"> {
  const aims = goals.filter((each) => typeof each !== "string");
  if (aims.length === 0 || played.violation !== undefined || played.edited.all.length > 0) return {};
  return { goals: resultsOfGoals(aims, new IndexedRun(played.trace.events, played.cluster.marks.all)) };
}

function languageOfFailure(violation: LawResult | undefined, language?: Language): Pick<RunOutcome, "language"> {
  return violation && language ? { language: language.id } : {};
}

/** @param control the same run without stalls. If it doesn't pass either, the stalls aren't the cause. */
function stallsToBlame({ events }: Trace, control: Run): Pick<RunOutcome, "stalls" | "stallAt"> {
  if (control.outcome.verdict !== "pass") return {};
  const stallAt = suspectStalls(events, control.trace.events).at(-1)?.stall.n;
  return { stalls: describeStalls(events, control.trace.events), stallAt };
}

function warningsOf({ warnings }: Execution): Pick<RunOutcome, "warnings"> {
  return warnings.length === 0 ? {} : { warnings };
}

/** Matches a position such as `raft.ts:12:3`. */
const SOURCE_POSITION = /\.(m?[jt]s|json):\d+:\d+/i;

function printsIn({ events }: Trace): Pick<RunOutcome, "prints" | "logsLines"> {
  const logs = withoutTimers(events).filter((event) => event.kind === "log");
  const logsLines = logs.some(({ text }) => SOURCE_POSITION.test(text));
  return { ...(logs.length > 0 && { prints: logs.length }), ...(logsLines && { logsLines }) };
}

function isUnsafe(violation: LawResult | undefined, { laws }: Scenario, protocol: string): boolean {
  if (verdictOfLawResult(violation) !== "fail") return false;
  return classOfCheck(violation!.law, lawsOf(protocolOf(protocol), laws)).isSafety;
}

function reword(violation: LawResult | undefined, { events }: Trace, language?: Language): LawResult | undefined {
  return violation && language ? language.reword(violation, events) : violation;
}

const NOT_REPEATED = "An extra run didn't pass at first, but passed when it was replayed.";

/**
 * Returns a failed run as its token plays it. If that passes, the verdict is `unknown`.
 *
 * @param played the execution that failed. A long one may be returned as it is, with no CPU time of its own.
 * @throws Error if the rerun passes and the failure was in shared realms
 */
export async function confirmFailure(
  [loaded, scenario, seed, edits, options]: Parameters<typeof runOnce>,
  played?: Execution,
): Promise<Run> {
  const asked: Parameters<typeof runOnce> = [loaded, scenario, seed, edits, { ...options, skipsHash: false }];
  if (played !== undefined && standsForReplay(played, edits, options))
    return finishRun({ first: played, last: played }, cpuMs(), asked);
  // Two traces of a heavy load may not fit in memory.
  if (played !== undefined) discard(played.trace.events);
  const run = await runOnce(...asked);
  if (run.outcome.verdict !== "pass") return run;
  if (options?.isShared) throw new Error(`${run.outcome.token} fails only in shared realms`);
  return { ...run, outcome: { ...run.outcome, verdict: "unknown", reason: NOT_REPEATED } };
}

/**
 * Whether a failed execution can stand for its replay, which would take seconds. An error is always repeated, because a
 * stack overflow depends on the process. An audit with a power cut starts from another run's events.
 */
function standsForReplay({ edited, trace, failure }: Execution, edits: string, options?: RunOptions): boolean {
  if (options?.isShared || trace.events.length <= LONG_EVENTS || failure?.law === submissionErrors.name) return false;
  return edited.last("powerCut") === undefined && printEdits(edited.all) === edits;
}

function outputBefore(
  violation: LawResult | undefined,
  { events }: Trace,
  { size }: ClusterEngine,
  language?: Language,
): Pick<RunOutcome, "logs" | "lastPrint"> {
  if (violation === undefined) return { logs: [] };
  const studentEvents = language ? withoutKitWarnings(events) : events;
  const logs = printedBefore({ events: studentEvents }, size);
  if (violation.error?.kind !== "exit") return { logs };
  const own = studentEvents.filter((event) => serverOf(event) === violation.servers[0]);
  return { logs, lastPrint: printedBefore({ events: own }, size).at(-1) };
}

function endingOf(
  violation: LawResult | undefined,
  trace: Trace,
  cluster: ClusterEngine,
  isHunt: true | undefined,
): Pick<RunOutcome, "verdict" | "violation" | "reason" | "story" | "stuckClerk"> {
  return {
    verdict: verdictOfLawResult(violation),
    violation: shownViolation(addSourceLines(violation, trace, cluster), isHunt),
    reason: violation?.unknown,
    story: violation === undefined ? [] : describeLastEvents(trace, violation, cluster.size),
    stuckClerk: violation && stuckClerk(trace.events)?.text,
  };
}

/** Adds the responsible source lines to a violation that reports too many timers, calls or events. */
function addSourceLines(
  violation: LawResult | undefined,
  { events }: Trace,
  cluster: ClusterEngine,
): LawResult | undefined {
  const event = violation && events[violation.n];
  if (event?.kind !== "overrun" || !["timers", "calls", "events"].includes(event.budget)) return violation;
  return { ...violation!, frames: cluster.busyFrames(event.server) };
}

/** Returns the violation to report, if the run has a verdict. A bug hunt omits `often`, which could reveal the bug. */
function shownViolation(violation: LawResult | undefined, isHunt: true | undefined): LawResult | undefined {
  if (violation === undefined || violation.unknown !== undefined) return undefined;
  return isHunt ? { ...violation, often: "" } : violation;
}

export function statsOf(cluster: ClusterEngine, trace: Trace): RunStats {
  const { size, rpcs, bytes, sim } = cluster;
  const commits = Math.max(0, ...cluster.servers.map((id) => cluster.server(id).applied));
  return { virtualUs: sim.nowUs, servers: size, rpcs, bytes, commits, events: trace.events.length };
}
