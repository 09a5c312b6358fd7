/** Finds the refusal behind a leader that sends entries again which its follower has confirmed. */
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import type { ObservedCall } from "../observed-node";
import { confirmedBy } from "./follower-calls";

/**
 * Returns the arrival of the last refusal that was out of date: the leader already had a confirmation, from the same
 * term, of the entry that the follower had lacked.
 *
 * @param calls those of one link
 */
export function findLateRefusal(
  events: readonly TraceEvent[],
  calls: readonly ObservedCall[],
): EventOf<"return"> | undefined {
  const byNumber = new Map(calls.map((call) => [call.send.call, call]));
  const { server, to } = calls[0].send;
  const confirmedByTerm = new Map<number | undefined, number>();
  let late: EventOf<"return"> | undefined;
  for (const event of events) {
    if (event.kind !== "return" || event.server !== server || event.from !== to) continue;
    const call = byNumber.get(event.call);
    if (call?.request?.kind !== "append") continue;
    const { term, prevLogIndex } = call.request;
    const confirmed = confirmedByTerm.get(term) ?? -1;
    if (call.reply?.isSuccess === false && prevLogIndex <= confirmed) late = event;
    confirmedByTerm.set(term, Math.max(confirmed, confirmedBy(call) || -1));
  }
  return late;
}
