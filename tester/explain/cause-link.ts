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

/** An exception depends on its own server's state, and on the message in hand. */
function isThrownElsewhere(events: readonly TraceEvent[], server: NodeId): boolean {
  const end = events.at(-1)!;
  if (end.kind !== "throw" || end.server === server) return false;
  const input = events.findLast((each) => isTrigger(each) && each.server === end.server);
  return !(input && "from" in input && input.from === server);
}

function areOfSameEntry(a: TraceEvent | undefined, b: TraceEvent | undefined): boolean {
  return a?.kind === "apply" && b?.kind === "apply" && a.index === b.index;
}

/** Whether the run has a proven mistake, but shows no link from it to the failure. */
export function isAnotherMistake({ run, diagnosis, failure }: RunReport, all: readonly TraceEvent[]): boolean {
  const [server] = failure?.origin?.isCertain ? diagnosis!.broken[0].servers : [];
  if (server === undefined) return false;
  const { n } = failure!.origin!;
  const events = all.slice(0, run.violation!.n + 1);
  if (isThrownElsewhere(events, server)) return true;
  // A service's state may stay wrong, however well the logs agree.
  const isOfReplicas = isAboutReplicas(events, run.violation!) || !events.some(({ kind }) => kind === "invoke");
  return isOfReplicas && !areOfSameEntry(events[n], events.at(-1)) && hasCaughtUp(events, server, n);
}
