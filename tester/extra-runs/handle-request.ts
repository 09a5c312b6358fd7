/**
 * Executes one run request inside a child process or a browser's worker, and builds the reply. It plays the run, and
 * after a pass also its follow-ups: audits, which inject faults into a replay of the run, and walks, which inject
 * random faults from the start. If the requested run is itself such an extra run and fails, this checks whether its
 * violation does harm (harm.ts).
 */
import type { Bootable } from "../engine/runtime/mailbox";
import type { Inspected } from "../engine/trace/inspected";
import { BranchLog } from "../run/branch-log";
import { findBusyNode } from "../run/busy-node";
import { findChoices } from "../run/choices";
import { CONTROL } from "../run/control/scenario";
import { measureRunSize } from "../run/run-size";
import type { Notice, RunReply, RunRequest } from "../run/child/child-messages";
import type { HeldRun, PassedRuns } from "../run/child/passed-runs";
import { findScenario } from "../course/registry";
import { tokenOf } from "../course/token";
import { runFollowUps } from "./phases";
import { assessHarm } from "./harm";
import { isExtraRun } from "../run/outcome";
import type { RunOptions } from "../run/run-options";
import { runOnce, type Run } from "../run/run-once";
import { passesCheckedLaws } from "../score/run";
import { collectAbstractStates } from "../run/abstract-states";
import { REPLAY_TRACE_MAX, TRACE_MAX } from "../run/limits";
import { truncateStuckTrace } from "../run/order/beginning";
import { playGuess } from "./steps/guess";
import type { Scenario } from "../course/scenario";

const BUSY_EVERY_MS = 500;

/** Tracks the position of a monitored run. */
type RunMonitor = RunOptions["watch"] & { begin(): void };

/** A request with its defaults filled in. */
interface ResolvedRequest extends Omit<RunRequest, "isShared"> {
  traceMax: number;
  isShared: boolean;
}

function resolveRequest(request: RunRequest, { sharedRealm }: Bootable): ResolvedRequest {
  const isReplay = request.trace === "always";
  // Shared realms (one JavaScript context for all servers) are only a shortcut. A run that someone will look at gets
  // fresh ones, like the run that its failure was reported from.
  const mayShare = sharedRealm !== undefined && !request.inspects && !isReplay;
  return {
    ...request,
    traceMax: request.traceMax ?? (isReplay ? REPLAY_TRACE_MAX : TRACE_MAX),
    isShared: request.isShared === true && mayShare,
  };
}

/**
 * Executes a requested run, and returns all the requested data.
 *
 * @param notify tells the watchdog of progress, and of each audit and walk that follows the run
 */
export async function handleRequest(
  program: Bootable,
  rawRequest: RunRequest,
  watch?: RunMonitor,
  notify?: (notice: Notice) => void,
  holder?: PassedRuns,
): Promise<RunReply> {
  const request = resolveRequest(rawRequest, program);
  const { lab, scenario: name, seed, edits, guess, followUpPlan } = request;
  const scenario = requestedTest(lab, name);
  watch?.begin();
  const states: Inspected[] | undefined = request.inspects && [];
  const baseOptions = optionsOf(request, watch, notify);
  // A guess is a list of steps that the shrinker tries. It needs only a brief outcome.
  if (guess) return playGuess(program, scenario, seed, edits, { ...baseOptions, guess });
  const { run: played, log } = await playOrTakeCached(program, scenario, request, { ...baseOptions, states }, holder);
  const run = needsHarmCheck(request, played) ? await assessHarm(program, scenario, played, baseOptions) : played;
  // A test's own run has no edits. It gets follow-ups even if it broke a law that the course's original tests don't
  // check. A run with edits must pass outright.
  const hasFollowUps = followUpPlan && (edits === "" ? passesCheckedLaws(run.outcome) : run.outcome.verdict === "pass");
  const begins = (next: string): void => {
    log?.releaseRealms();
    notify?.({ kind: "follow-up", edits: next });
  };
  const finalRun = hasFollowUps
    ? await runFollowUps(log ?? program, scenario, run, { ...baseOptions, ...followUpPlan, begins })
    : run;
  const reply = buildReply(request, finalRun);
  // The servers' states describe the requested run, so they wouldn't match a follow-up. They are also useless if a
  // requested trace was omitted.
  const includesStates = !hasFollowUps && (reply.trace !== undefined || request.trace === "never");
  return { ...reply, branches: log?.times(), states: includesStates ? states : undefined };
}

function optionsOf(
  { without, isShared, skipsHash }: ResolvedRequest,
  watch: RunMonitor | undefined,
  notify: ((notice: Notice) => void) | undefined,
): RunOptions {
  const onProgress = (): void => notify?.({ kind: "progress" });
  return { watch, without, onProgress, onEvents: notify && busyReporter(notify), isShared, skipsHash };
}

/** Plays the requested run itself, unless it is held from an earlier request. */
async function playOrTakeCached(
  program: Bootable,
  scenario: Scenario,
  request: ResolvedRequest,
  options: RunOptions,
  holder: PassedRuns | undefined,
): Promise<HeldRun> {
  const held = request.followUpPlan && holder?.take(keyOf(request));
  if (held !== undefined) return held;
  const log = request.branches && new BranchLog(program);
  const run = await runOnce(log ?? program, scenario, request.seed, request.edits, options);
  if (request.awaitsFollowUps && passesCheckedLaws(run.outcome)) holder?.hold(keyOf(request), { run, log });
  return { run, log };
}

/** Returns an observer that tells the parent now and then what keeps a run busy. */
function busyReporter(notify: (notice: Notice) => void): RunOptions["onEvents"] {
  let reportedAtMs = performance.now();
  return (events) => {
    if (performance.now() - reportedAtMs < BUSY_EVERY_MS) return;
    reportedAtMs = performance.now();
    notify({ kind: "busy", busy: findBusyNode(events) });
  };
}

/**
 * Returns the key under which a passing run is cached. Requests with the same key play the same run, apart from its
 * follow-ups.
 */
function keyOf(request: ResolvedRequest): string {
  const { isShared, skipsHash, branches, without } = request;
  return JSON.stringify([tokenOf(request), isShared, skipsHash, branches, without]);
}

/**
 * Only an extra run, or a run that is to be judged like one, is checked for harm. An inspected run isn't, because it
 * only repeats a run whose outcome is known, to record the servers' fields.
 */
function needsHarmCheck({ inspects, asExtraRun }: ResolvedRequest, run: Run): boolean {
  return !inspects && (asExtraRun ?? isExtraRun(run.outcome));
}

function requestedTest(lab: string, name: string): Scenario {
  const scenario = lab === CONTROL.lab ? CONTROL : findScenario(lab, name);
  if (scenario === undefined) throw new Error(`the requested test ${lab}/${name} doesn't exist`);
  return scenario;
}

function buildReply(request: ResolvedRequest, { outcome, trace, edited }: Run): RunReply {
  const { trace: tracePolicy, choices: choiceRequest } = request;
  const isTraceRequested = tracePolicy === "always" || (tracePolicy === "unless passed" && outcome.verdict !== "pass");
  const choices = choiceRequest && findChoices(trace, choiceRequest.within, choiceRequest.mayCrash);
  const runSize = request.runSize && measureRunSize(trace, edited);
  const abstractStates =
    request.abstractStates && collectAbstractStates(trace, outcome.stats.servers, edited.faultsAtUs);
  const forSearch = { abstractStates, faultsAtUs: abstractStates && edited.faultsAtUs };
  return {
    outcome,
    ...(isTraceRequested && serializeTrace({ outcome, trace }, request.traceMax)),
    choices,
    runSize,
    ...forSearch,
  };
}

/** Returns the trace as text, or else the limit that it exceeds and its beginning. */
function serializeTrace(
  { outcome, trace }: Pick<Run, "outcome" | "trace">,
  limit: number,
): Pick<RunReply, "trace" | "traceExceeds" | "beginning"> {
  const jsonl = trace.jsonlWithin(limit);
  if (jsonl !== undefined) return { trace: jsonl };
  // A run may continue past its violation. Its last wait then has nothing to do with that violation.
  const endsAtViolation = outcome.violation?.n === trace.events.length - 1;
  return { traceExceeds: limit, beginning: endsAtViolation ? truncateStuckTrace(trace, limit) : undefined };
}
