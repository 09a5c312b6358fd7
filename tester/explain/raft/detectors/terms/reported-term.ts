/**
 * Checks that getState and a server's messages report the same term, and that this term comes from a message or from
 * the server's own election. If these sources disagree, no check that compares terms can be trusted.
 */
import type { NodeId } from "../../../../engine/trace/event";
import { termOfTrigger } from "../../observed-node";
import { paperFieldsOf } from "../../paper-names";
import { Detector, firstEffectOf, type Scene } from "../detector";
import { candidacyIn } from "../elections/vote-calls";
import { asksForVotes } from "./leadership";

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
