/**
 * Turns a failed run's trace into lists of steps that may fail in the same way, the most promising first. The shrinker
 * starts from the first one that does. If the run missed a deadline, a list ends with a `check` step that demands
 * progress.
 */
import { consecutive } from "../../../course/tiers";
import { Links } from "../../../engine/net/links";
import type { DemandName, EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import { filterSteps, type Step, type StepOf } from "../../../engine/trace/steps";
import { maxBy, isKind } from "../../../explain/search-lists";
import type { Violation } from "../../../laws/violation";
import { CHANGES_ARE_MADE } from "../../walks/change";
import { recordSteps, type Pacing, type Recording } from "./recorder";
import { formatSituation } from "../../../engine/trace/situations";
import { findSituation, findStepList, filterEdits, parseEdits } from "../../../engine/trace/edit";

type Check = StepOf<"check">;

/** A failed run. Its trace ends at the violation. */
export interface FailedRun {
  events: readonly TraceEvent[];
  violation: Pick<Violation, "traffic"> & Partial<Pick<Violation, "law">>;
}

/**
 * For each demand (progress that a test requires by a deadline), the final checks that can stand for it. The other
 * demands hold only in the test that makes them.
 */
const CHECKS: Readonly<Partial<Record<DemandName, readonly Check["demand"][]>>> = {
  leader: ["progress"],
  agreement: ["progress", "new-work"],
  operation: ["progress", "new-work"],
  recovery: ["progress"],
  calm: ["calm"],
  "same-term": ["calm"],
  "state-size": ["short-log", "burst"],
};

/** The events with which the tester changes a run. The wait for a deadline begins at the last of them. */
const ACTIONS: readonly TraceEvent["kind"][] = ["fault", "boot", "crash", "pause", "resume", "step", "invoke", "kill"];

/** How many messages of that wait a list may include. A server often gets stuck only after the wait has begun. */
const WAITED_MESSAGES = [30, 0, 300];

/** Single steps say more than a situation's name, but trying those of a longer one would use up the budget. */
const SHORT_SITUATION_EVENTS = 4_000;

/** A gap of this length between two arrivals means that no message is in transit. */
const QUIET_US = 3_000;

/**
 * A stall delays one thread at a place in the code. The trace doesn't say which of the threads that passed there was
 * stalled, so lists try this many.
 */
const THREADS = 4;

/**
 * Whether any list can fail as this run did. A run that ends in `unmet` has missed a demand, so it needs a final check
 * that can stand for that demand.
 */
export function isListable(run: FailedRun): boolean {
  return run.events.at(-1)!.kind !== "unmet" || finalChecksFor(run).length > 0 || situationListsOf(run).length > 0;
}

/** Returns the list that plays the run's situation, if it had one and missed a requirement in it. */
function situationListsOf({ events }: FailedRun): Step[][] {
  const situation = findSituation((events[0] as EventOf<"run">).edits);
  const isMissed = events.at(-1)!.kind === "unmet" || events.some(isKind("kill"));
  return situation && isMissed ? [[{ kind: "check", demand: formatSituation(situation), nodes: [], apart: [] }]] : [];
}

/** Whether a run ends in a lack of progress, and not at a law or a bound on size. */
export function isStuck(events: readonly TraceEvent[]): boolean {
  const last = events.at(-1)!;
  return last.kind === "unmet" && last.demand !== "traffic" && last.demand !== "state-size";
}

/**
 * Yields the lists to try, in order. With the pacing `effects`, timers run until they have their recorded effect. With
 * `clock`, steps keep their exact times.
 */
export function* proposeLists(run: FailedRun, pacing: Pacing): Generator<Step[]> {
  const { events } = run;
  const lasting = situationListsOf(run);
  // A run that exceeds a budget is huge, so its shorter lists come first.
  if (lasting.length === 0 || events.length <= SHORT_SITUATION_EVENTS) yield* listsWithCheck(run, pacing);
  yield* lasting;
  if (events.at(-1)!.kind !== "unmet") yield* variantsOf(recordSteps(events, pacing));
}

function* listsWithCheck(run: FailedRun, pacing: Pacing): Generator<Step[]> {
  const { events } = run;
  const demands = finalChecksFor(run);
  if (demands.length === 0) return;
  const servers = healthyAtEnd(events);
  // The check `silence` kills the servers and requires them to stop. A walk cuts every link as it kills, and most such
  // mistakes need no earlier step, so try the check alone first.
  if (demands.includes("silence")) {
    const nodes = consecutive(0, (events[0] as EventOf<"run">).servers);
    yield [{ kind: "check", demand: "silence", nodes, apart: [] }];
  }
  for (const messages of WAITED_MESSAGES)
    for (const steps of variantsOf(recordSteps(eventsUpToWait(events, messages), pacing)))
      for (const demand of messages === 0 ? demands : demands.slice(0, 1))
        yield [...steps, { kind: "check", demand, ...servers }];
}

/**
 * Returns the demands with which a list could end to show this failure. None means that the steps alone must show it,
 * or that no list can.
 */
function finalChecksFor({ events, violation }: FailedRun): readonly Check["demand"][] {
  const last = events.at(-1)!;
  const { edits } = events[0] as EventOf<"run">;
  // The bounds on an idle cluster's traffic hold after any faults, and so does any bound that a walk exceeds.
  const isWalk = filterEdits(parseEdits(edits), "walk").length > 0;
  if (violation.traffic && (violation.traffic.isIdle || isWalk)) return ["heartbeats", "rest", "retries"];
  if (violation.law === CHANGES_ARE_MADE) return ["change"];
  if (last.kind === "unmet") return checksFor(last.demand, edits);
  // A run that exceeded a budget is usually stuck, or holds endless elections.
  if (last.kind === "overrun") return ["progress", "calm"];
  return events.some(isKind("kill")) ? ["silence"] : [];
}

/**
 * Returns the final checks for a missed demand. If the failed run had slow links, its check for progress gets them too.
 */
function checksFor(demand: DemandName, edits: string): readonly Check["demand"][] {
  const last = findStepList(edits)?.steps.at(-1);
  const isSlow =
    filterEdits(parseEdits(edits), "walk").at(-1)?.extent?.dimension === "delay" ||
    (last?.kind === "check" && last.demand === "slow-links");
  const checks = CHECKS[demand] ?? [];
  return isSlow && checks.includes("progress") ? ["slow-links"] : checks;
}

/**
 * Yields a recording without and then with its idle steps, which only repeated an earlier message. If it has stalls,
 * each comes once for every choice of thread.
 */
function* variantsOf(recording: Recording): Generator<Step[]> {
  const threads = recording.steps.some(isKind("stall")) ? THREADS : 1;
  for (const steps of [withoutIdleSteps(recording), recording.steps])
    for (let nth = 0; nth < threads; nth++)
      yield steps.map((step) => (step.kind === "stall" ? { ...step, nth } : step));
}

/**
 * Keeps an idle step only if another step needs its message. A step's `step` field is the number, from 1, of the step
 * that its message comes from.
 */
function withoutIdleSteps({ steps, idle }: Recording): Step[] {
  const needed = new Set(steps.filter((step) => !idle.has(step)));
  for (const step of needed) if ("step" in step && step.step > 0) needed.add(steps[step.step - 1]);
  return filterSteps(steps, (step) => needed.has(step));
}

/**
 * Returns the events up to about `messages` messages into the final wait. It prefers to end while no message is in
 * transit, because the final check loses those, which may free a server.
 */
function eventsUpToWait(events: readonly TraceEvent[], messages: number): TraceEvent[] {
  const start = events.findLastIndex(({ kind }) => ACTIONS.includes(kind));
  const arrivals = events.slice(start).filter(isKind("deliver", "return"));
  const isLastOfRound = (i: number): boolean => (arrivals[i + 1]?.atUs ?? Infinity) > arrivals[i].atUs + QUIET_US;
  const quiet = arrivals.findIndex((_, i) => i >= messages && i < 3 * messages && isLastOfRound(i));
  if (quiet < 0) return events.slice(0, arrivals.at(messages)?.n ?? -1);
  return events.filter(({ atUs, kind }) => atUs <= arrivals[quiet].atUs && kind !== "unmet");
}

/** Returns the largest connected part of each group, and the other running servers that a clerk can reach. */
function healthyAtEnd(events: readonly TraceEvent[]): Pick<Check, "nodes" | "apart"> {
  const { servers, facts } = events[0] as EventOf<"run">;
  const links = new Links();
  const running = new Set<NodeId>();
  for (const event of events) {
    if (event.kind === "fault") links.apply(event);
    else if (event.kind === "boot" || event.kind === "resume") running.add(event.server);
    else if (event.kind === "crash" || event.kind === "pause") running.delete(event.server);
  }
  const all = consecutive(0, servers).filter((id) => running.has(id));
  const groups = facts.groups?.map((group) => all.filter((id) => group.servers.includes(id))) ?? [all];
  const nodes = groups.flatMap((group) => {
    const parts = group.map((id) => group.filter((other) => links.isOpen(id, other) && links.isOpen(other, id)));
    return maxBy(parts, ({ length }) => length) ?? [];
  });
  const clerks = [...running].filter((id) => id >= servers);
  return { nodes, apart: all.filter((id) => !nodes.includes(id) && clerks.some((clerk) => links.isOpen(clerk, id))) };
}
