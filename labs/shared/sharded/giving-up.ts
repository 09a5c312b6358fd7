/**
 * MIT's sharded store lets a client limit its retries, because its tests keep nobody waiting for long. An extra run
 * may, and what follows once a client has given up proves nothing.
 */
import type { EventOf, TraceEvent } from "raftlab/kit";

/** The longest time for which MIT's tests of the sharded store keep a client waiting for a group. */
export const GO_LABS_OUTAGE_MS = 2_000;

/** The statuses that settle a request. After any other, the client must try again. A reply may also have none. */
const RESULTS: readonly unknown[] = ["OK", "ErrNoKey", "ErrVersion", "ErrMaybe", undefined];

function fieldIn(json: string, name: string): unknown {
  return (JSON.parse(json) as Record<string, unknown> | null)?.[name];
}

/** A request and its retries have the same topic, even if each has an id of its own. */
function topicOf({ method, args }: EventOf<"send">): string {
  return JSON.stringify([method, fieldIn(args, "key"), fieldIn(args, "shard")]);
}

/** Whether a client's last try of some request got no result. @param events those since its operation began */
function hasUnsettledRequest(events: readonly TraceEvent[], client: number): boolean {
  const topics = new Map<number, string>();
  const settling = new Set<number>();
  const unsettled = new Set<string>();
  for (const event of events) {
    if (event.kind === "send" && event.server === client) {
      topics.set(event.call, topicOf(event));
      unsettled.add(topics.get(event.call)!);
    } else if (event.kind === "answer" && topics.has(event.call)) {
      if (RESULTS.includes(fieldIn(event.reply, "status"))) settling.add(event.call);
    } else if (event.kind === "return" && settling.has(event.call)) unsettled.delete(topics.get(event.call)!);
  }
  return unsettled.size > 0;
}

/**
 * Whether an operation ends without a result, after the tester has kept it waiting for longer than the course does.
 *
 * @param events the events before its end
 * @param faultsEndUs when its wait for the tester ended. A healthy cluster that doesn't answer is no excuse.
 */
export function mayGiveUp(
  events: readonly TraceEvent[],
  { server, operation }: Pick<EventOf<"ok">, "server" | "operation">,
  faultsEndUs: number,
): boolean {
  const start = events.findLastIndex((event) => event.kind === "invoke" && event.operation === operation);
  const hasWaited = faultsEndUs - events[start].atUs > GO_LABS_OUTAGE_MS * 1_000;
  return hasWaited && hasUnsettledRequest(events.slice(start), server);
}
