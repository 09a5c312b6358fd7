/**
 * MIT's sharded store lets a client limit its retries, because its tests keep nobody waiting for long. An extra run
 * may, and what follows once a client has given up proves nothing.
 */
import type { EventOf, TraceEvent } from "raftlab/kit";
import { fieldsOf } from "../versioned/history";

/** The longest time for which MIT's tests of the sharded store keep a client waiting for a group. */
export const GO_LABS_OUTAGE_MS = 2_000;

/** The statuses that settle a request. After any other, the client must try again. A reply may also have none. */
const RESULTS: readonly unknown[] = ["OK", "ErrNoKey", "ErrVersion", "ErrMaybe", undefined];

const FAILURES: readonly string[] = ["lose", "held", "noreply"];

/** A request and its retries have the same topic, even if each has an id of its own. */
function topicOf({ method, args }: EventOf<"send">): string {
  const { key, shard } = fieldsOf(JSON.parse(args));
  return JSON.stringify([method, key, shard]);
}

/** The time from a request's first try to its last, if none of them got a result. */
interface Retries {
  first: TraceEvent;
  lastUs: number;
}

/** @param events those since the client's operation began */
function unsettledRequests(events: readonly TraceEvent[], client: number): Retries[] {
  const topics = new Map<number, string>();
  const settling = new Set<number>();
  const unsettled = new Map<string, Retries>();
  for (const event of events) {
    if (event.kind === "send" && event.server === client) topics.set(event.call, topicOf(event));
    const topic = "call" in event ? topics.get(event.call) : undefined;
    if (topic === undefined) continue;
    if (event.kind === "answer" && RESULTS.includes(fieldsOf(JSON.parse(event.reply)).status)) settling.add(event.call);
    if (event.kind === "return" && settling.has(event.call)) unsettled.delete(topic);
    else if (event.kind === "send" || unsettled.has(topic))
      unsettled.set(topic, { first: unsettled.get(topic)?.first ?? event, lastUs: event.atUs });
  }
  return [...unsettled.values()];
}

/**
 * Whether an operation ends without a result, after its client has tried one request for longer than the course
 * demands, while messages were failing.
 *
 * @param events the events before its end
 * @param faultsEndUs when the tester healed the cluster, if it has. Tries after that are no excuse.
 */
export function mayGiveUp(
  events: readonly TraceEvent[],
  { server, operation }: Pick<EventOf<"ok">, "server" | "operation">,
  faultsEndUs: number,
): boolean {
  const start = events.findLastIndex((event) => event.kind === "invoke" && event.operation === operation);
  return unsettledRequests(events.slice(start), server).some(
    ({ first, lastUs }) =>
      Math.min(lastUs, faultsEndUs) - first.atUs > GO_LABS_OUTAGE_MS * 1_000 &&
      events.slice(first.n).some(({ kind }) => FAILURES.includes(kind)),
  );
}
