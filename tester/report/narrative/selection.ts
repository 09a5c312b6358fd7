/**
 * Chooses the events of a failed run that explain the failure, and orders them by importance. run-narrative.ts turns as
 * many as fit on a screen into the numbered steps of the run's narrative.
 *
 * The violation says which law failed. The diagnosis has the rules of the protocol that were `broken`, and
 * observed `facts`. An event's `n` is its index in the trace.
 */
import { serverOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { parseVoterChange } from "../../engine/trace/voters";
import type { Diagnosis } from "../../explain/diagnosis";
import type { Violation } from "../../laws/violation";
import { findConflictingWrites } from "./operations";
import type { NarratedRun } from "./narrated-run";

/** A failure, and the events that show its cause. */
export interface Blame {
  violation: Violation;
  diagnosis: Diagnosis | undefined;
  /** The event at which the run failed. It is an `unmet` event if required progress didn't come in time. */
  end: TraceEvent;
  /** The event of the first broken rule. */
  rule: TraceEvent | undefined;
  /** That event, or else the one in the code frame. */
  cause: TraceEvent | undefined;
  /** The event in which the code frame's line ran. */
  code: TraceEvent | undefined;
  /** For a failure of progress, what was owed. */
  owed: Owed | undefined;
  /** Whether the narrative follows a client's request. */
  followsRequest: boolean;
  /** See related-events.ts. */
  related: readonly TraceEvent[];
  /** If the run is a series of failovers: the start of the last one, which stands for the others. */
  start?: TraceEvent | undefined;
}

type MaybeEvents = readonly (TraceEvent | undefined)[];

/** The maximum number of items to take from any one list, such as the events that a law cites. */
const EACH_MAX = 3;
const FILLER_MAX = 20;

/** Returns the events that the narrative needs, the most important first. */
export function selectEssentialEvents(run: NarratedRun, blame: Blame): TraceEvent[] {
  const { end, cause, code, owed } = blame;
  const core = [end, cause, code];
  const events = [
    ...core,
    owed?.event,
    ...core.map((event) => event && findDistantOrigin(run, event)),
    ...contradictedEvents(run, blame),
    ...citedEvents(run, blame),
    ...(end.kind === "unmet" ? eventsOfStuckRun(run, end) : []),
    ...changesOfVoters(run),
    ...core.flatMap((event) => (event ? nodesOf(run, event).map((node) => lastSnapshot(run, node, event)) : [])),
  ].filter((event) => event !== undefined);
  return [...events, ...events.flatMap((event) => electionsBefore(run, event))].filter(({ n }) => n <= end.n);
}

/**
 * Returns the events that pad a short narrative: the related events near the cause, then the last signs of
 * progress.
 */
export function selectFillerEvents(run: NarratedRun, { related, end, cause = end }: Blame): TraceEvent[] {
  // Adding `end.n` ranks every event of the cause's server before those of other servers.
  const distance = (event: TraceEvent): number =>
    Math.abs(event.n - cause.n) + (serverOf(event) === serverOf(cause) ? 0 : end.n);
  const progress = run.events.slice(0, cause.n).filter((event) => isProgress(event, serverOf(cause)));
  const latestByKindAndServer = [
    ...Map.groupBy(progress.reverse(), (event) => `${event.kind} ${serverOf(event)}`).values(),
  ];
  const all = [
    ...related.toSorted((a, b) => distance(a) - distance(b)),
    ...latestByKindAndServer.map(([event]) => event),
  ];
  return all.filter(({ n }) => n <= end.n).slice(0, FILLER_MAX);
}

function isProgress(event: TraceEvent, blamed: NodeId): boolean {
  if (event.kind === "state") return event.isLeader || (event.term > 0 && event.server === blamed);
  return event.kind === "ok" ? event.server === blamed : event.kind === "started" && event.isLeader;
}

/** If an event continues something from long before, such as a late message or a stall, returns where that began. */
function findDistantOrigin(run: NarratedRun, event: TraceEvent): TraceEvent | undefined {
  const trigger = run.turnOf(event)?.trigger;
  if (trigger?.kind === "unstall") return run.eventsOf("stall").find(({ stall }) => stall === trigger.stall);
  if (trigger?.kind === "noreply") return run.sendOf(trigger);
  if (trigger?.kind === "deliver" && trigger.copy > 0) return run.eventsOfCall("deliver", trigger)[0];
  return trigger && run.isLate(trigger) ? run.sendingOf(trigger) : undefined;
}

/** Returns the earlier events that the last one contradicts, and those in which their values were written. */
function contradictedEvents(run: NarratedRun, { violation, end }: Blame): MaybeEvents {
  if (end.kind === "ok") return findConflictingWrites(run, violation).map(({ invoke, ok }) => ok ?? invoke);
  if (end.kind !== "state" && end.kind !== "apply") return [];
  const peers = run.groupOf(end.server);
  const inGroup = <Event extends { server: NodeId }>(all: Event[]): Event[] =>
    all.filter(({ server }) => peers.includes(server));
  if (end.kind === "state") return [inGroup(run.states).find(({ isLeader, term }) => isLeader && term === end.term)];
  const accepted = run.eventsOf("started").filter(({ isLeader, index }) => isLeader && index === end.index);
  return [inGroup(run.eventsOf("apply")).find(({ index }) => index === end.index), ...accepted.slice(-EACH_MAX)];
}

/** Returns the events that the law, the first broken rule and the first fact refer to. */
function citedEvents(run: NarratedRun, { violation, diagnosis, cause, related }: Blame): MaybeEvents {
  // `ranAt` has the events whose source lines show the broken rule, and `at` those behind the fact.
  const { ranAt = [] } = diagnosis?.broken[0] ?? {};
  const { at = [] } = diagnosis?.facts?.[0] ?? {};
  // What the blamed server did before, such as its first vote.
  const earlierAtServer = related.filter((each) => cause && each.n < cause.n && serverOf(each) === serverOf(cause));
  const lists = [ranAt, at, earlierAtServer.map(({ n }) => n).reverse(), (violation.evidenceAt ?? []).toReversed()];
  const eventsAt = (numbers: readonly number[]): TraceEvent[] => numbers.flatMap((n) => run.events[n] ?? []);
  return lists.flatMap((numbers) =>
    eventsAt(numbers)
      .filter((event) => "server" in event)
      .slice(0, EACH_MAX),
  );
}

/**
 * Returns the events that explain a lack of progress: the last things that the blamed nodes did. `demand` names the
 * missing progress.
 *
 * If it concerns elections, these are each server's last change of state, and its last timer that did nothing.
 * Otherwise they are a clerk's last call and its outcome, or a follower's last reply, and the last election.
 */
function eventsOfStuckRun(run: NarratedRun, { demand, servers }: EventOf<"unmet">): MaybeEvents {
  const nodes = servers.slice(0, EACH_MAX);
  const isElection = demand === "leader" || demand === "same-term" || demand === "calm";
  const lastIdleTimer = (node: NodeId): TraceEvent | undefined =>
    run.turns.findLast(({ server, trigger, effects }) => server === node && trigger.kind === "fire" && !effects.length)
      ?.trigger;
  const clerkEvents = (node: NodeId): MaybeEvents => [run.last(node, "invoke"), run.last(node, "return", "noreply")];
  const serverEvents = (node: NodeId): MaybeEvents => {
    if (isElection) return [run.last(node, "state")];
    return demand === "operation" || run.states.findLast(({ server }) => server === node)?.isLeader
      ? []
      : [run.last(node, "answer")];
  };
  return [
    ...nodes.flatMap((node) => (node < run.servers ? serverEvents(node) : clerkEvents(node))),
    isElection ? undefined : run.states.findLast(({ isLeader }) => isLeader),
    ...(isElection ? nodes.map(lastIdleTimer) : []),
  ];
}

/** Returns the last changes of voters that a leader accepted. */
function changesOfVoters(run: NarratedRun): MaybeEvents {
  if (!run.run.facts.changesVoters) return [];
  const changes = run.eventsOf("started").filter((started) => {
    const trigger = run.turnOf(started)?.trigger;
    return started.isLeader && trigger?.kind === "start" && parseVoterChange(trigger.command) !== undefined;
  });
  return changes.slice(-EACH_MAX).reverse();
}

/** Returns an event's node, and the node whose message triggered it. */
function nodesOf(run: NarratedRun, event: TraceEvent): NodeId[] {
  const sending = run.sendingOf(run.turnOf(event)?.trigger);
  return [serverOf(event), ...(sending ? [sending.server] : [])].filter((node) => node >= 0);
}

function lastSnapshot(run: NarratedRun, node: NodeId, { n }: TraceEvent): TraceEvent | undefined {
  return run.eventsOf("applySnapshot", node, -1, n).at(-1);
}

/** For each of an event's nodes that is leader when the turn begins, returns the event in which it won. */
function electionsBefore(run: NarratedRun, event: TraceEvent): TraceEvent[] {
  const states = nodesOf(run, event).flatMap(
    (node) => run.stateBefore(node, run.turnOf(event)?.trigger ?? event) ?? [],
  );
  return states.filter(({ isLeader }) => isLeader);
}

interface Owed {
  event: TraceEvent;
  /** Follows the sentence of that event's step. */
  remark: string;
}

/** Finds where the story of a failure of progress begins: at the entry, request or election that was owed. */
export function findOwed(run: NarratedRun, { law, debt, servers, traffic }: Violation): Owed | undefined {
  if (debt === undefined) return undefined;
  const { sinceUs, index } = debt;
  const owed = (event: TraceEvent | undefined, remark: string): Owed | undefined => event && { event, remark };
  switch (law) {
    case "agreement": {
      const accepted = run.eventsOf("started").filter(({ isLeader }) => isLeader);
      const entry =
        index === undefined
          ? accepted.findLast(({ atUs }) => atUs >= sinceUs)
          : accepted.findLast((each) => each.index === index);
      return owed(entry, `The entry at index ${entry?.index} is owed.`);
    }
    case "leader":
      return owed(
        run.states.find(({ atUs, server }) => atUs >= sinceUs && servers.includes(server)),
        "A leader is owed.",
      );
    case "operation":
      return owed(servers[0] < run.servers ? undefined : run.last(servers[0], "invoke"), "An answer is owed.");
    case "traffic": {
      const sent = traffic?.link && run.eventsOf("send", traffic.link.from);
      return owed(
        sent?.find(({ atUs, to }) => atUs >= sinceUs && to === traffic!.link!.to),
        "The count begins.",
      );
    }
    default:
      return undefined;
  }
}
