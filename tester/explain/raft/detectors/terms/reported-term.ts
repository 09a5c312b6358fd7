/**
 * Checks that getState and a server's messages report the same term, and that this term comes from a message or from
 * the server's own election. If these sources disagree, no check that compares terms can be trusted.
 */
import type { NodeId, EventOf } from "../../../../engine/trace/event";
import { termOfTrigger } from "../../observed-node";
import { paperFieldsOf } from "../../paper-names";
import { Detector, firstEffectOf, type Scene } from "../detector";
import { candidacyIn } from "../elections/vote-calls";
import { asksForVotes } from "./leadership";
import type { SavedState } from "../../saved-state";
import type { World } from "../../world";

export class ReportedTerm extends Detector {
  /**
   * The highest term in any message that each server has received. It is Infinity after a message whose term can't be
   * read.
   */
  private readonly highestReceived = new Map<NodeId, number>();

  override begin({ turn: { trigger }, node, call, world }: Scene): void {
    if (call === undefined || trigger.kind === "noreply" || call.send.server >= world.servers) return;
    const term = termOfTrigger(trigger, call);
    this.highestReceived.set(node.id, Math.max(this.highestReceived.get(node.id) ?? 0, term ?? Infinity));
  }

  override end(scene: Scene): void {
    const { turn, node, before } = scene;
    // The reported term is reliable only after a turn that ran to completion, and that handled a single event rather
    // than those queued during a pause.
    if (turn.isCut || turn.waited.length > 0) return;
    if (node.isLeader) this.checkLeader(scene);
    if (turn.trigger.kind === "fire" && node.term > before.term) this.checkCandidate(scene);
    if (scene.call !== undefined && !scene.call.mayBePreVote && !asksForVotes(scene)) this.checkOrigin(scene);
  }

  private checkLeader({ turn, node, world }: Scene): void {
    const send = firstEffectOf(turn, "send");
    // Read the field directly, because the code in `parsing/` treats a request whose term exceeds its sender's as
    // unreadable.
    const { term } = send === undefined || send.to >= world.servers ? { term: 0 } : paperFieldsOf(send.args);
    if (typeof term === "number" && term > node.term)
      this.blame("one-current-term", send!, { kind: "leader-sends-other-term", term: node.term, otherTerm: term });
  }

  private checkCandidate(scene: Scene): void {
    const { turn, node, world } = scene;
    const call = candidacyIn(scene);
    const terms = turn.effects.map((each) => (each.kind === "send" ? world.requestOf(each)?.term : undefined));
    if (call === undefined || terms.includes(node.term)) return;
    this.blame("one-current-term", call.send, {
      kind: "candidate-sends-other-term",
      term: node.term,
      otherTerm: call.request.term,
    });
  }

  /** Detects a server that, while handling a message, reports or enters a term that no message contained. */
  private checkOrigin({ turn, node, before, world, call }: Scene): void {
    const highestReceived = this.highestReceived.get(node.id) ?? 0;
    const answer = firstEffectOf(turn, "answer");
    const state = firstEffectOf(turn, "state");
    const replyTerm =
      answer === undefined || world.calls.get(answer.call)?.mayBePreVote ? 0 : (world.replyOf(answer).term ?? 0);
    if (replyTerm > Math.max(node.term, highestReceived))
      this.blame("one-current-term", answer!, {
        kind: "replies-with-other-term",
        term: node.term,
        otherTerm: replyTerm,
      });
    const receivedTerm = termOfTrigger(turn.trigger, call);
    // A timeout may legitimately raise the term right after the message, but then the disk has the same term as
    // `getState`.
    const isAhead = node.term > highestReceived && node.disk?.term !== node.term;
    if (
      state !== undefined &&
      receivedTerm === highestReceived &&
      highestReceived > before.term &&
      isAhead &&
      !node.isLeader
    )
      this.blame("one-current-term", state, {
        kind: "overshoots-received-term",
        term: node.term,
        otherTerm: highestReceived,
      });
  }
}

/** Checks that a server's term never decreases (Raft §5.1). */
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
