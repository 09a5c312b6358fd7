/** Turns a finished run into its outcome: the verdict, the violation, the last output and the statistics. */
import { cpuMs } from "../base/platform/cpu-clock";
import { formatToken, type Scenario } from "../course/scenario";
import type { ClusterEngine } from "../engine/cluster/cluster";
import { reliable } from "../engine/net/profile";
import { sampleOf } from "../engine/cluster/failovers";
import { serverOf } from "../engine/trace/event";
import { withoutTimers } from "../engine/trace/timers";
import type { Trace } from "../engine/trace/trace";
import { classifyCheck } from "../laws/check-kinds";
import { evaluateGoals } from "../laws/goals/goal";
import { IndexedRun } from "../laws/goals/run-view";
import { measureSilence } from "../laws/killed-is-silent";
import type { LawResult } from "../laws/violation";
import { lawsOf, protocolOf } from "../protocols/protocols";
import { UNCHECKED } from "../score/families";
import type { Language } from "../submission/language";
import { languageOf } from "../submission/languages";
import type { Played } from "../extra-runs/kinds";
import type { RunArguments } from "./run-options";
import { measureCosts } from "./costs";
import { describeLastEvents, formatLastPrints, withoutKitWarnings } from "./last-events";
import { findStuckClerk } from "./order/stuck-clerk";
import type { RunOutcome, RunStats } from "./outcome";
import { verdictOfLawResult } from "./verdict";

/**
 * The simulations of a run. A power cut (a crash of all servers) ends the first one, and the last one continues from
 * the servers' disks. In any other run, both are the same object.
 */
export interface Simulations {
  first: Played;
  last: Played;
}

/**
 * Builds the outcome that a child process reports for a finished run.
 *
 * @param trace the last simulation's trace, up to its failure
 * @param startCpuMs the CPU time at which the run began, in ms
 */
export function buildOutcome(
  { first, last }: Simulations,
  trace: Trace,
  startCpuMs: number,
  [loaded, scenario, seed, edits, options = {}]: RunArguments,
): RunOutcome {
  const goals = reportGoals(scenario, last);
  const spentMs = cpuMs() - startCpuMs;
  const { failure: violation, cluster, warnings } = last;
  const { lab, name } = scenario;
  const { protocol, isHunt } = loaded.program;
  const language = languageOf(loaded.program);
  const reworded = violation && language?.reword(violation, trace.events);
  const failovers = sampleOf(cluster, last.trace.events);
  return {
    token: formatToken(scenario, { protocol, seed, edits }),
    lab,
    scenario: name,
    seed,
    edits,
    ...describeEnding(reworded ?? violation, trace, cluster, isHunt),
    ...collectOutput(violation, trace, cluster, language),
    ...(reworded && { language: language!.id }),
    ...(breaksSafetyLaw(violation, scenario, protocol) && { breaksSafety: true }),
    // The trace is a shortened copy only if the run went on after breaking an "unchecked" law: an invariant that the
    // course's original tests don't check.
    ...(trace !== last.trace && { failedFamilies: [UNCHECKED] }),
    stats: statsOf(cluster, last.trace),
    ...measurePerformance(scenario, last),
    ...(failovers && { failovers }),
    ...goals,
    marks: cluster.marks.all,
    // A storm is a server that stayed busy although it had no commands, which may explain the failure.
    storm: verdictOfLawResult(last.violation) === "fail" ? cluster.storm : undefined,
    auditedAtUs: first.takenOverAtUs ?? last.takenOverAtUs,
    ...(last.plan.playback && { skippedSteps: last.plan.playback.skippedCount(violation !== undefined) }),
    ...summarizePrints(last.trace),
    ...(warnings.length > 0 && { warnings }),
    traceHash: options.skipsHash && violation === undefined ? "" : trace.hash(),
    cpuMs: spentMs,
  };
}

/**
 * Reports which of the test's optional goals a passing, unedited run has reached.
 * A goal given as a string is required, and the run would have failed without it.
 */
function reportGoals({ goals = [] }: Scenario, played: Played): Pick<RunOutcome, "goals"> {
  const optionalGoals = goals.filter((each) => typeof each !== "string");
  if (optionalGoals.length === 0 || played.violation !== undefined || played.plan.edited.all.length > 0) return {};
  return { goals: evaluateGoals(optionalGoals, new IndexedRun(played.trace.events, played.cluster.marks.all)) };
}

function measurePerformance({ network }: Scenario, played: Played): Pick<RunOutcome, "performance"> {
  if (played.failure !== undefined || played.plan.edited.all.length > 0) return {};
  const { cluster, trace } = played;
  const limits = [...cluster.limitUses.all, ...measureSilence(trace.events)];
  const isHealthy = network.maxUs === reliable.maxUs && network.name === reliable.name && network.links === undefined;
  return { performance: { limits, budgets: cluster.budgetPeaks, costs: isHealthy ? measureCosts(trace.events) : [] } };
}

/** Matches a position such as `raft.ts:12:3`. */
const SOURCE_POSITION = /\.(m?[jt]s|json):\d+:\d+/i;

function summarizePrints({ events }: Trace): Pick<RunOutcome, "prints" | "logsLines"> {
  const logs = withoutTimers(events).filter((event) => event.kind === "log");
  const logsLines = logs.some(({ text }) => SOURCE_POSITION.test(text));
  return { ...(logs.length > 0 && { prints: logs.length }), ...(logsLines && { logsLines }) };
}

function breaksSafetyLaw(violation: LawResult | undefined, { laws }: Scenario, protocol: string): boolean {
  if (verdictOfLawResult(violation) !== "fail") return false;
  return classifyCheck(violation!.law, lawsOf(protocolOf(protocol), laws)).isSafety;
}

function collectOutput(
  violation: LawResult | undefined,
  { events }: Trace,
  { size }: ClusterEngine,
  language?: Language,
): Pick<RunOutcome, "logs" | "lastPrint"> {
  if (violation === undefined) return { logs: [] };
  const studentEvents = language ? withoutKitWarnings(events) : events;
  const logs = formatLastPrints(studentEvents, size);
  if (violation.error?.kind !== "exit") return { logs };
  const own = studentEvents.filter((event) => serverOf(event) === violation.servers[0]);
  return { logs, lastPrint: formatLastPrints(own, size).at(-1) };
}

function describeEnding(
  violation: LawResult | undefined,
  trace: Trace,
  cluster: ClusterEngine,
  isHunt: true | undefined,
): Pick<RunOutcome, "verdict" | "violation" | "reason" | "story" | "stuckClerk"> {
  return {
    verdict: verdictOfLawResult(violation),
    violation: violationToReport(addSourceLines(violation, trace, cluster), isHunt),
    reason: violation?.unknown,
    story: violation === undefined ? [] : describeLastEvents(trace, violation, cluster.size),
    stuckClerk: violation && findStuckClerk(trace.events)?.text,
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

/**
 * Returns the violation to report, if the run has a verdict. In a bug hunt, an exercise in which students look for a
 * planted bug, this omits the hint about common causes (`often`), which could reveal the bug.
 */
function violationToReport(violation: LawResult | undefined, isHunt: true | undefined): LawResult | undefined {
  if (violation === undefined || violation.unknown !== undefined) return undefined;
  return isHunt ? { ...violation, often: "" } : violation;
}

export function statsOf(cluster: ClusterEngine, trace: Trace): RunStats {
  const { size, rpcs, bytes, sim } = cluster;
  const commits = Math.max(0, ...cluster.servers.map((id) => cluster.server(id).applied));
  return { virtualUs: sim.nowUs, servers: size, rpcs, bytes, commits, events: trace.events.length };
}
