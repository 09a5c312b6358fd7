/**
 * Decides which findings a diagnosis shows, and in what order. A finding says that a server broke a rule of its
 * protocol, and a hint is a finding that is only a guess.
 */
import { addIfNew } from "../base/add-if-new";
import { budgets } from "../laws/budgets";
import { endlessEvent } from "../laws/endless-event";
import { showsItsPoint } from "../laws/shows-its-point";
import type { Violation } from "../laws/violation";
import { isSafetyLaw } from "./law-words";
import type { Finding } from "./finding";
import type { TraceIndex } from "./trace-index";
import { serverOf, type NodeId, type EventOf, type TraceEvent } from "../engine/trace/event";
import { isTrigger } from "../engine/trace/turns";
import { getOrInsert } from "../base/get-or-insert";
import { isKind, inTraceOrder } from "./search-lists";

const BROKEN_MAX = 6;

/** The demands that require a command or an operation to complete. */
export const COMMAND_DEMANDS: readonly string[] = ["agreement", "operation", "longest-wait"];

/** These aren't about safety, but a cluster that makes good progress breaks them as easily as one that is stuck. */
const UNRELATED_TO_PROGRESS: readonly string[] = [
  endlessEvent.name,
  budgets.name,
  showsItsPoint.name,
  "no-snapshot",
  "own",
];

/** Whether a lack of progress can explain the violation. It never explains the violation of a safety law. */
export function isAboutProgress(violation: Pick<Violation, "law"> & Partial<Pick<Violation, "title">>): boolean {
  return !isSafetyLaw(violation.law, violation) && !UNRELATED_TO_PROGRESS.includes(violation.law);
}

export interface RankedFindings<F> {
  /** The most likely cause comes first. */
  broken: F[];
  /** The first proven mistake, if the run links no proven mistake to the violation. */
  otherMistake: F | undefined;
}

/**
 * Sorts findings with the most likely cause first. One mistake leads to others, so the earliest certain finding wins.
 * Hints come last, in their given order (strongest first). A finding that no chain of messages leads from to the
 * violation is dropped, unless progress stopped: a missing message may then be the link.
 */
export function rankFindings<F extends Finding>(
  found: readonly F[],
  run: TraceIndex,
  violation: Violation,
): RankedFindings<F> {
  const past = causalPast(run, violation);
  const isInPast = ({ servers, n }: F) => servers.length === 0 || n <= (past.get(servers[0]) ?? -1);
  const proven = found.filter(({ isHint }) => !isHint).sort(inTraceOrder);
  const elsewhere = isAboutProgress(violation) ? proven.filter((each) => !isInPast(each)) : [];
  const mistakes = [...proven.filter(isInPast), ...elsewhere];
  const causes = mistakes.filter(linkTo(violation, run.events));
  const rules = new Set<string>();
  const ordered = [...causes, ...found.filter(({ isHint }) => isHint)];
  return {
    broken: ordered.filter(({ rule }) => addIfNew(rules, rule)).slice(0, BROKEN_MAX),
    otherMistake: causes.length === 0 ? mistakes.at(0) : undefined,
  };
}

/**
 * Returns each server's last event that can have caused a violation (Lamport's "happened before"). It follows messages
 * backward from the violation's servers. If the violation names no server, all earlier events count.
 */
function causalPast(run: TraceIndex, { servers, n }: Violation): ReadonlyMap<NodeId, number> {
  const { events } = run;
  const end = Math.min(n, events.length - 1);
  const last = events[end];
  const own = servers.length > 0 && "server" in last ? [...servers, last.server] : servers;
  const ids = own.length > 0 ? own : events.flatMap((event) => (event.kind === "boot" ? [event.server] : []));
  const until = new Map(ids.map((id) => [id, end]));
  for (let i = end; i >= 0; i--) {
    const cause = run.sendingOf(events[i]);
    if (cause !== undefined && i <= (until.get(serverOf(events[i])) ?? -1))
      until.set(cause.server, Math.max(until.get(cause.server) ?? -1, cause.n));
  }
  return until;
}

/**
 * Returns the event before which a server has put its mistakes behind it, or 0. That is the acceptance of the newest
 * command that both a majority and this server, since its last boot, have then applied. Its log agrees with theirs up
 * to there. An agreement on the entry that the failure is about, or on a later one, settles nothing.
 */
function findCatchUp(earlier: readonly TraceEvent[], end: TraceEvent, server: NodeId): number {
  const { servers } = earlier[0] as EventOf<"run">;
  const bootAt = earlier.findLast((event) => event.kind === "boot" && event.server === server)?.n ?? 0;
  const disputedIndex = end.kind === "apply" ? end.index : Infinity;
  const appliesByIndex = Map.groupBy(earlier.filter(isKind("apply")), ({ index }) => index);
  const isAgreed = ({ index, n }: EventOf<"started">) => {
    const applies = appliesByIndex.get(index)?.filter((each) => each.n > n) ?? [];
    const hasMajority = 2 * new Set(applies.map((each) => each.server)).size > servers;
    return index < disputedIndex && hasMajority && applies.some((each) => each.server === server && each.n > bootAt);
  };
  return earlier.findLast((event) => event.kind === "started" && event.isLeader && isAgreed(event))?.n ?? 0;
}

/** An exception depends on its own server's state, and on the message in hand. */
function isThrownElsewhere(earlier: readonly TraceEvent[], end: TraceEvent, server: NodeId): boolean {
  if (end.kind !== "throw" || end.server === server) return false;
  const input = earlier.findLast((each) => isTrigger(each) && each.server === end.server);
  return !(input && "from" in input && input.from === server);
}

/**
 * Decides whether a run links a proven mistake to its failure. In a cluster, messages soon connect every event with
 * every later one, so a chain of messages proves little. A mistake counts as a cause only if nothing parts the two.
 */
function linkTo(violation: Violation, events: readonly TraceEvent[]): (finding: Finding) => boolean {
  const earlier = events.slice(0, violation.n);
  const end = events[Math.min(violation.n, events.length - 1)];
  // A service's state may stay wrong, however well the logs agree.
  const hasService = (events[0] as EventOf<"run">).role !== "raft";
  const catchUps = new Map<NodeId, number>();
  return ({ servers: [server, ...peers], n }) => {
    if (server === undefined) return true;
    if (isThrownElsewhere(earlier, end, server)) return false;
    if (hasService) return true;
    // Only the service sees an applied entry, so one that is applied wrongly changes no other entry.
    const mistake = events[n];
    if (mistake.kind === "apply" && end.kind === "apply") return mistake.index === end.index;
    // The harm may lie with a peer, so one that the violation names has to catch up, too.
    const affected = [server, ...peers.filter((peer) => violation.servers.includes(peer))];
    return affected.some((each) => n >= getOrInsert(catchUps, each, () => findCatchUp(earlier, end, each)));
  };
}
