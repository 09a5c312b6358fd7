/**
 * Decides whether a run links its first proven mistake to its failure. The diagnosis keeps every mistake that can have
 * led there, and in a cluster, messages soon connect everything. A page calls one the cause only if nothing parts them.
 */
import type { EventOf, NodeId, TraceEvent } from "../engine/trace/event";
import { isTrigger } from "../engine/trace/turns";
import type { RunReport } from "./run-report";
import { isAboutReplicas } from "./service/layers";

/**
 * Whether a server has put a mistake behind it: since its last boot, it has applied a command that came after the
 * mistake, and a majority has applied the same one. Its log then agrees with theirs up to there.
 */
function hasCaughtUp(events: readonly TraceEvent[], server: NodeId, mistakeAt: number): boolean {
  const { servers } = events[0] as EventOf<"run">;
  const later = events.slice(mistakeAt + 1, -1);
  const bootAt = later.findLast((event) => event.kind === "boot" && event.server === server)?.n ?? 0;
  const accepted = later.flatMap((event) => (event.kind === "started" && event.isLeader ? event.index : []));
  const applies = later.filter((event) => event.kind === "apply");
  const byIndex = Map.groupBy(applies, ({ index }) => index);
  return accepted.some((index) => {
    const same = byIndex.get(index) ?? [];
    const hasMajority = 2 * new Set(same.map((each) => each.server)).size > servers;
    return hasMajority && same.some((each) => each.server === server && each.n > bootAt);
  });
}

/** Whether the run has a proven mistake, but shows no link from it to the failure. */
export function isAnotherMistake({ run, diagnosis, failure }: RunReport, events: readonly TraceEvent[]): boolean {
  const [server] = failure?.origin?.isCertain ? diagnosis!.broken[0].servers : [];
  if (server === undefined) return false;
  const { n } = failure!.origin!;
  const violation = run.violation!;
  const [mistake, end] = [events.at(n), events.at(violation.n)];
  // An exception depends on its own server's state, and on the message in hand.
  if (end?.kind === "throw" && end.server !== server) {
    const input = events.findLast((each) => each.n < end.n && isTrigger(each) && each.server === end.server);
    if (!(input && "from" in input && input.from === server)) return true;
  }
  const isSameEntry = mistake?.kind === "apply" && end?.kind === "apply" && mistake.index === end.index;
  const isOfReplicas = isAboutReplicas(events, violation) || !events.some(({ kind }) => kind === "invoke");
  return isOfReplicas && !isSameEntry && hasCaughtUp(events.slice(0, violation.n + 1), server, n);
}
