/** Compares the replies that we read as a success with what the leader does next. */
import type { EventOf } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import type { AppendRequest } from "../message";
import { scalarsIn } from "../reading/json";
import type { Readings } from "../reading/readings";
import { check, type Check } from "./check";

/**
 * After a success, a leader shouldn't go back before the request's prevLogIndex. If it does, the flag means something
 * else to it, such as "your term is current", and another field reports the mismatch. So the situation is the set of
 * fields in use.
 */
export function successChecks({ events, messages, replies }: Readings): Check[] {
  const answers = new Map<number, EventOf<"answer">>();
  /** The last reply that a leader received, if it was a success, keyed by `leader follower`. */
  const accepted = new Map<string, { request: AppendRequest; reply: string }>();
  const checks: Check[] = [];
  for (const event of events) {
    const request = "call" in event ? messages.requestOf(event.call) : undefined;
    if (request?.kind !== "append") continue;
    if (event.kind === "answer") answers.set(event.call, event);
    if (event.kind === "return") {
      const [link, answer] = [`${event.server} ${event.from}`, answers.get(event.call)];
      if (answer && replies.read(answer).yes) accepted.set(link, { request, reply: answer.reply });
      else accepted.delete(link);
    }
    if (event.kind !== "send") continue;
    const last = accepted.get(`${event.server} ${event.to}`);
    accepted.delete(`${event.server} ${event.to}`);
    if (last?.request.term === request.term && request.entries.length > 0)
      checks.push(check(fieldsInUse(last.reply), request.prevLogIndex >= last.request.prevLogIndex));
  }
  return checks;
}

function fieldsInUse(reply: string): string {
  return [...scalarsIn(parseJson(reply))].flatMap(([path, value]) => (Number(value) > 0 ? path : [])).join();
}
