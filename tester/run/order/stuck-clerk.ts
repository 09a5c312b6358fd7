/**
 * Finds the clerk (client) whose unanswered operation made a run hit a limit. This happens in the process that plays
 * the run, because the trace may be too large to send on.
 */
import { counted } from "../../base/text/counted";
import { RUN_BUDGETS } from "../../engine/cluster/budget";
import { brief } from "../../engine/trace/brief";
import { nameOf, formatSeconds, type EventOf, type TraceEvent } from "../../engine/trace/event";
import { isTrigger } from "../../engine/trace/turns";

/** A healthy server replies much sooner than this. */
export const SLOW_US = 3_000_000;
/** A clerk that pauses between its rounds sends fewer requests in that time. */
const MANY_REQUESTS = 200;

/** Whether a single turn used most of the exceeded budget. A clerk's retries can't cause that. */
function isCausedByOneTurn(events: readonly TraceEvent[], { n, limit }: EventOf<"overrun">): boolean {
  return n - events.findLastIndex((event) => event.n < n && isTrigger(event)) > limit / 2;
}

/** If a run ends at a limit, describes the overdue operation that has sent the most requests. */
export function findStuckClerk(events: readonly TraceEvent[]): { text: string; nodes: number[] } | undefined {
  const end = events.findLast(({ kind }) => kind === "overrun" || kind === "unmet");
  // An `overrun` is an exceeded budget. An `unmet` is a missed deadline, and only that of an operation concerns a
  // clerk.
  if (end === undefined || (end.kind === "unmet" && end.demand !== "operation")) return undefined;
  if (end.kind === "overrun" && isCausedByOneTurn(events, end)) return undefined;
  // A clerk can use up a budget for the whole run just by waiting, so a long wait then makes it a suspect. For any
  // other budget, only its number of requests does.
  const slowUs = end.kind === "overrun" && !RUN_BUDGETS.includes(end.budget) ? Infinity : SLOW_US;
  const { servers } = events[0] as EventOf<"run">;
  const clerkEvents = events.filter((event) => "server" in event).filter(({ server }) => server >= servers);
  const overdue = [...Map.groupBy(clerkEvents, ({ server }) => server).values()].flatMap((own) => {
    const invoke = own.findLast(({ kind }) => kind === "invoke" || kind === "ok" || kind === "crash");
    // The clerk's last operation has completed, or the clerk has crashed.
    if (invoke?.kind !== "invoke") return [];
    const sends = own.filter((event) => event.kind === "send").filter(({ n }) => n > invoke.n);
    return end.atUs - invoke.atUs > slowUs || sends.length > MANY_REQUESTS ? { invoke, sends } : [];
  });
  const busiest = overdue.sort((a, b) => b.sends.length - a.sends.length).at(0);
  if (busiest === undefined || busiest.sends.length === 0) return undefined;
  const { invoke, sends } = busiest;
  const contactedServers = [...new Set(sends.map(({ to }) => to))]
    .sort((a, b) => a - b)
    .map((to) => nameOf(to, servers));
  const calls = new Set(sends.map(({ call }) => call));
  const replies = events.filter((event) => event.kind === "answer");
  const own = replies.filter(({ to, call }) => to === invoke.server && calls.has(call));
  // A leader's reply says more than the refusals of the others.
  const leader = events.filter((event) => event.kind === "state").findLast(({ isLeader }) => isLeader)?.server;
  const answer = own.findLast(({ server }) => server === leader) ?? own.at(-1);
  const reply = answer
    ? `${nameOf(answer.server, servers)} last replied with ${brief(answer.reply, 70)}`
    : "No server replied";
  const waitText = `${nameOf(invoke.server, servers)} has waited for its ${invoke.op} since ${formatSeconds(invoke.atUs)}`;
  return {
    text: `${waitText}. It has sent ${counted(sends.length, "request")} for it, to ${contactedServers.join(", ")}. ${reply}.`,
    nodes: [invoke.server],
  };
}
