/**
 * Decides whether a run links a proven mistake to its failure. In a cluster, messages soon connect every event with
 * every later one, so a chain of messages proves little. A mistake counts as a cause only if nothing parts the two.
 */
import type { EventOf, NodeId, TraceEvent } from "../engine/trace/event";
import { isTrigger } from "../engine/trace/turns";
import type { Violation } from "../laws/violation";
import type { Finding } from "./finding";
import { getOrInsert } from "../base/get-or-insert";
import { isKind } from "./search-lists";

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

/** Returns a test for whether a proven finding is linked to the violation. */
export function linkTo(violation: Violation, events: readonly TraceEvent[]): (finding: Finding) => boolean {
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
