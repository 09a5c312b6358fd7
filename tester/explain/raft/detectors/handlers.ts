import { methodName, type NodeId } from "../../../engine/trace/event";
import type { DetectorOf } from "../findings";
import type { SeenCall } from "../world";

/** So many requests without any answer are no chance. */
const AGAIN = 3;
/** A handler may wait for something. After so long it isn't that, µs. */
const PATIENCE_US = 1_000_000;

/** Handlers from which no candidate can learn anything: those that never return, and those that return nothing. */
export const handlers: DetectorOf = (findings) => {
  return {
    close(world) {
      if (world.isOneWay) return;
      const byHandler = new Map<string, SeenCall[]>();
      const sent = new Set([...world.calls.values()].map(({ send }) => sentAs(send.server, send.to, send.atUs)));
      for (const call of world.calls.values()) {
        if (call.request?.kind !== "vote" || call.delivery === undefined) continue;
        const handler = `${findings.name(call.send.to)}'s ${methodName(call.send.method)}`;
        byHandler.set(handler, [...(byHandler.get(handler) ?? []), call]);
      }
      for (const [handler, calls] of byHandler) judge(handler, calls, sent, world.events.at(-1)!.atUs);
    },
  };

  function judge(handler: string, calls: readonly SeenCall[], sent: ReadonlySet<string>, endUs: number): void {
    const [{ delivery, send }] = calls;
    const { at } = delivery!;
    if (calls.length < AGAIN || endUs - at.atUs < PATIENCE_US) return;
    // A server that sends the asker something while it handles a request may answer by messages of its own.
    if (calls.some((call) => sent.has(sentAs(call.send.to, call.send.server, call.delivery!.at.atUs)))) return;
    const answers = calls.flatMap(({ answer }) => answer ?? []);
    if (answers.length === 0) {
      const what = `${handler} has been called ${calls.length} times since then, and has never returned`;
      findings.add("requests-are-answered", at, [send.to], what);
    } else if (answers.every(({ reply }) => reply === "null")) {
      const what = `${handler} returns nothing, so a candidate can't learn whether it has the vote`;
      findings.add("requests-are-answered", at, [send.to], what);
    }
  }
};

/** One server's sending to another at one instant, as a key. */
function sentAs(from: NodeId, to: NodeId, atUs: number): string {
  return `${from} ${to} ${atUs}`;
}
