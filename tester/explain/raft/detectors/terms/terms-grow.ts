/** Checks that a server's term never decreases (Raft §5.1). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { SavedState } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene } from "../detector";

export class TermsGrow extends Detector {
  /** The event in which each server entered its highest term. */
  private readonly highest = new Map<NodeId, EventOf<"state">>();

  protected override onSave(save: EventOf<"save">, savedAfter: SavedState, { node }: Scene): void {
    const savedBefore = node.disk;
    if (savedBefore === undefined || savedAfter.term >= savedBefore.term) return;
    this.blame(
      "terms-only-grow",
      save,
      { kind: "saves-lower-term", term: savedBefore.term, otherTerm: savedAfter.term },
      {
        term: savedAfter.term,
      },
    );
  }

  protected override onState(state: EventOf<"state">, { node, before, turn, world }: Scene): void {
    const { term } = state;
    const highestState = this.highest.get(node.id);
    if (term > (highestState?.term ?? 0)) this.highest.set(node.id, state);
    if (turn.trigger.kind === "boot") {
      if (highestState === undefined || highestState.term <= term || !hasReachedOthersSince(highestState, world))
        return;
      const mistake = { kind: "restarts-in-lower-term", term: highestState.term, otherTerm: term } as const;
      // If the term was saved, the report shows the code of the restart, and otherwise the code that entered the term.
      // An unreadable disk (no `booted`) counts as saved if the server ever saved.
      const isSaved = node.booted === undefined ? (node.save?.n ?? 0) > 0 : node.booted.term >= highestState.term;
      const more = isSaved
        ? { ranAt: [state.n, highestState.n] }
        : { ranAt: [highestState.n], subcase: "unsaved-term" as const };
      this.blame("terms-only-grow", state, mistake, { term, ...more });
    } else if (term < node.term) {
      this.blame("terms-only-grow", state, { kind: "goes-back", term: before.term, otherTerm: term }, { term });
    }
  }
}

/**
 * Whether any message that the server sent after this event arrived. If not, losing the term in a crash is harmless.
 */
function hasReachedOthersSince({ server, n }: EventOf<"state">, world: World): boolean {
  return world.allCalls.some(({ send, answer, delivery, isReturned }) => {
    const isAsked = send.server === server && send.n > n && delivery !== undefined;
    const isAnswered = isReturned === true && answer !== undefined && answer.n > n;
    return isAsked || (isAnswered && send.to === server && send.server < world.servers);
  });
}
