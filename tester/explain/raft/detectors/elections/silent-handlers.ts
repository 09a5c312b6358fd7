/** Finds RequestVote handlers that never return, or that return nothing. */
import { groupBy } from "../../../../base/group-by";
import { methodName } from "../../../../engine/trace/event";
import type { SeenCall } from "../../seen";
import type { World } from "../../world";
import { Detector } from "../detector";

/** The minimum number of unanswered requests to report. Fewer could be a coincidence. */
const REPEATS_MIN = 3;
/** The longest that a handler may reasonably block. */
const WAIT_MAX_US = 1_000_000;

export class SilentHandlers extends Detector {
  override close(world: World): void {
    const all = [...world.calls.values()];
    // A handler that sends its caller a message may reply that way, so an empty return value is no mistake.
    if (all.some(({ request, send }) => request === undefined && world.readings.evidence.at(send.n).isAnswering))
      return;
    const asked = all.filter(({ request, delivery }) => request?.kind === "vote" && delivery);
    const byHandler = groupBy(asked, ({ send }) => `${this.name(send.to)}'s ${methodName(send.method)}`);
    for (const [handler, calls] of byHandler) this.check(handler, calls, world.events.at(-1)!.atUs);
  }

  private check(handler: string, calls: readonly SeenCall[], endUs: number): void {
    const [{ delivery, send }] = calls;
    const { at } = delivery!;
    if (calls.length < REPEATS_MIN || endUs - at.atUs < WAIT_MAX_US) return;
    const answers = calls.flatMap(({ answer }) => answer ?? []);
    if (answers.length === 0) {
      const what = `${handler} is called ${calls.length} times from this point on, and never returns`;
      this.report("requests-are-answered", at, [send.to], what);
    } else if (answers.every(({ reply }) => reply === "null")) {
      const what = `${handler} returns nothing, so a candidate can't learn whether it got the vote`;
      this.report("requests-are-answered", at, [send.to], what);
    }
  }
}
