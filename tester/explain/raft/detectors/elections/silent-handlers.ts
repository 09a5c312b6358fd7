/** Finds RequestVote handlers that never return, or that return nothing. */
import type { NodeId } from "../../../../engine/trace/event";
import type { ObservedCall } from "../../observed-node";
import type { World } from "../../world";
import { Detector } from "../detector";

/** The minimum number of unanswered requests to report. Fewer could be a coincidence. */
const REPEATS_MIN = 3;
/** The longest that a handler may reasonably block. */
const WAIT_MAX_US = 1_000_000;

export class SilentHandlers extends Detector {
  override close(world: World): void {
    // The program sends its replies as separate messages, so its handlers needn't return anything.
    if (world.isOneWay) return;
    const sent = new Set(world.allCalls.map(({ send }) => sendKey(send.server, send.to, send.atUs)));
    const voteCalls = world.allCalls.filter(({ request, delivery }) => request?.kind === "vote" && delivery);
    const byHandler = Map.groupBy(voteCalls, ({ send }) => `${send.to} ${send.method}`);
    for (const calls of byHandler.values()) this.check(calls, sent, world.events.at(-1)!.atUs);
  }

  private check(calls: readonly ObservedCall[], sent: ReadonlySet<string>, endUs: number): void {
    const [{ delivery, send }] = calls;
    const { at } = delivery!;
    const { method } = send;
    if (calls.length < REPEATS_MIN || endUs - at.atUs < WAIT_MAX_US) return;
    // If the handler sent the candidate a message, that message may be the reply, so an empty return value is no
    // mistake.
    if (calls.some((call) => sent.has(sendKey(call.send.to, call.send.server, call.delivery!.at.atUs)))) return;
    const answers = calls.flatMap(({ answer }) => answer ?? []);
    if (answers.length === 0) {
      this.blame("requests-are-answered", at, { kind: "handler-never-returns", method, calls: calls.length });
    } else if (answers.every(({ reply }) => reply === "null")) {
      this.blame("requests-are-answered", at, { kind: "handler-returns-nothing", method });
    }
  }
}

function sendKey(from: NodeId, to: NodeId, atUs: number): string {
  return `${from} ${to} ${atUs}`;
}
