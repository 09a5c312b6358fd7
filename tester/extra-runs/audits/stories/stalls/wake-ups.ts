/** Checks for lost wake-ups after all stalls have ended: pending work must finish without a new command. */
import { CLERK_STUCK_MS } from "../../../../engine/cluster/bounds";
import { Demands } from "../../../../engine/cluster/demands";
import { methodName, formatSeconds, type EventOf, type NodeId, type TraceEvent } from "../../../../engine/trace/event";
import { demandCatchingUp } from "../../../scripting/checks/silence";
import type { ScriptContext } from "../../../scripting/script-context";
import { mustProgress } from "../../../scripting/workload";

/** @param firstEventNumber the number of the round's first event */
export async function demandWakeUps(context: ScriptContext, firstEventNumber: number): Promise<void> {
  const { cluster, servers, workload } = context;
  if (mustProgress(cluster, servers) === undefined) return;
  const last = cluster.taken.at(-1);
  if (last !== undefined) await new Demands(cluster).appliedWhileLeading(last.server, last);
  await demandCatchingUp(context);
  await workload.demandAnswers?.();
  await demandReplies(context, firstEventNumber);
}

/**
 * Requires a server that stays leader to reply to a request that a clerk keeps waiting for. Only the simulator's
 * timeout for RPCs frees such a clerk. In the course's own network, it would wait forever.
 */
async function demandReplies(
  { cluster, servers, past, workload }: ScriptContext,
  firstEventNumber: number,
): Promise<void> {
  const round = past.events.slice(firstEventNumber);
  for (const request of findUnansweredRequests(round, (invoke) => workload.mustComplete?.(invoke) === true)) {
    const { to, call, server: clerk } = request;
    // The wait is over once the handler replies, or its server changes its term or role, or crashes.
    const isSettling = (event: TraceEvent): boolean =>
      event.kind === "answer"
        ? event.call === call
        : (event.kind === "state" || event.kind === "crash") && event.server === to;
    let { n } = request;
    const isSettled = (): boolean => {
      const added = past.events.slice(n);
      n = past.events.length;
      return added.some(isSettling);
    };
    const debt = cluster.owe("handler", { servers, members: cluster.healthy(servers) ?? servers });
    if (!cluster.server(to).isLeader || (await debt.wait(isSettled))) continue;
    const owed = `a reply to the ${methodName(request.method)} request that ${cluster.name(clerk)} sent at ${formatSeconds(request.atUs)}`;
    const got = `${cluster.name(to)} has been the leader ever since, but its handler hasn't returned`;
    return debt.miss({ servers: [clerk, to], owed, got });
  }
}

/** Returns the requests that arrived but timed out, while their clerks did nothing else. */
function findUnansweredRequests(
  events: readonly TraceEvent[],
  isRequired: (invoke: EventOf<"invoke">) => boolean,
): EventOf<"send">[] {
  // For each clerk with a required operation in progress, its latest request, or undefined before the first.
  const latest = new Map<NodeId, EventOf<"send"> | undefined>();
  const delivered = new Set<number>();
  const found: EventOf<"send">[] = [];
  for (const event of events) {
    if (event.kind === "invoke" && isRequired(event)) latest.set(event.server, undefined);
    if (event.kind === "ok") latest.delete(event.server);
    if (event.kind === "send" && latest.has(event.server)) latest.set(event.server, event);
    if (event.kind === "deliver") delivered.add(event.call);
    if (event.kind !== "noreply" || !delivered.has(event.call)) continue;
    const send = latest.get(event.server);
    if (send?.call === event.call && event.atUs - send.atUs >= CLERK_STUCK_MS * 1_000) found.push(send);
  }
  return found;
}
