/** Checks that a server's term never decreases (Raft §5.1). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { Scene, World } from "../../world";
import { Detector } from "../detector";
import type { SavedState } from "../../saved-state";

export class TermsGrow extends Detector {
  /** The event in which each server entered its highest term. */
  private readonly highest = new Map<NodeId, EventOf<"state">>();

  protected override onSave(save: EventOf<"save">, has: SavedState, { now }: Scene): void {
    const had = now.disk;
    if (had === undefined || has.term >= had.term) return;
    this.blame("terms-only-grow", save, `had saved term ${had.term}, but now saves term ${has.term}`, {
      term: has.term,
    });
  }

  protected override onState(state: EventOf<"state">, { now, before, turn, world }: Scene): void {
    const { term } = state;
    const had = this.highest.get(now.id);
    if (term > (had?.term ?? 0)) this.highest.set(now.id, state);
    if (turn.trigger.kind === "boot") {
      if (had === undefined || had.term <= term || !hasSpokenSince(had, world)) return;
      const what = `was in term ${had.term} before its crash, but is in term ${term} after its restart`;
      const isSaved = now.booted === undefined ? (now.save?.n ?? 0) > 0 : now.booted.term >= had.term;
      const more = isSaved ? { ranAt: [state.n, had.n] } : { ranAt: [had.n], subcase: "unsaved-term" as const };
      this.blame("terms-only-grow", state, what, { term, ...more });
    } else if (term < now.term) {
      this.blame("terms-only-grow", state, `goes back from term ${before.term} to term ${term}`, { term });
    }
  }
}

/**
 * Whether any message that the server sent after this event arrived. If not, losing the term in a crash is harmless.
 */
function hasSpokenSince({ server, n }: EventOf<"state">, world: World): boolean {
  return [...world.calls.values()].some(({ send, answer, delivery, isReturned }) => {
    const isAsked = send.server === server && send.n > n && delivery !== undefined;
    const isAnswered = isReturned === true && answer !== undefined && answer.n > n;
    return isAsked || (isAnswered && send.to === server && send.server < world.servers);
  });
}
