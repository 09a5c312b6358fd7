/**
 * Checks that getState and a server's messages report the same term, and that this term comes from a message or from
 * the server's own election. If these sources disagree, no check that compares terms can be trusted.
 */
import type { NodeId } from "../../../../engine/trace/event";
import { paperFieldsOf } from "../../paper-names";
import { termOfTrigger } from "../../observed-node";
import type { Scene } from "../../world";
import { Detector, firstEffectOf } from "../detector";
import { candidacyIn } from "../elections/vote-calls";
import { asksForVotes } from "./leadership";

export class ReportedTerm extends Detector {
  /**
   * The highest term in any message that each server has received. It is Infinity after a message whose term can't be
   * read.
   */
  private readonly highestReceived = new Map<NodeId, number>();

  override begin({ turn: { trigger }, now, call, world }: Scene): void {
    if (call === undefined || trigger.kind === "noreply" || call.send.server >= world.servers) return;
    const term = termOfTrigger(trigger, call);
    this.highestReceived.set(now.id, Math.max(this.highestReceived.get(now.id) ?? 0, term ?? Infinity));
  }

  override end(scene: Scene): void {
    const { turn, now, before } = scene;
    // The reported term is reliable only after a turn that ran to completion, and that handled a single event rather
    // than those queued during a pause.
    if (turn.isCut || turn.waited.length > 0) return;
    if (now.isLeader) this.checkLeader(scene);
    if (turn.trigger.kind === "fire" && now.term > before.term) this.checkCandidate(scene);
    if (scene.call !== undefined && !scene.call.mayBePreVote && !asksForVotes(scene)) this.checkOrigin(scene);
  }

  private checkLeader({ turn, now, world }: Scene): void {
    const send = firstEffectOf(turn, "send");
    // Read the field directly, because the code in `parsing/` treats a request whose term exceeds its sender's as
    // unreadable.
    const { term } = send === undefined || send.to >= world.servers ? { term: 0 } : paperFieldsOf(send.args);
    if (typeof term === "number" && term > now.term)
      this.blame(
        "one-current-term",
        send!,
        `sends a request with term ${term}, while getState says that it leads term ${now.term}`,
      );
  }

  private checkCandidate(scene: Scene): void {
    const { turn, now, world } = scene;
    const call = candidacyIn(scene);
    const terms = turn.effects.map((each) => (each.kind === "send" ? world.requestOf(each)?.term : undefined));
    if (call === undefined || terms.includes(now.term)) return;
    this.blame(
      "one-current-term",
      call.send,
      `asks for votes with term ${call.request.term}, while getState says that it has entered term ${now.term}`,
    );
  }

  /** Detects a server that, while handling a message, reports or enters a term that no message contained. */
  private checkOrigin({ turn, now, before, world, call }: Scene): void {
    const highestReceived = this.highestReceived.get(now.id) ?? 0;
    const answer = firstEffectOf(turn, "answer");
    const state = firstEffectOf(turn, "state");
    const replyTerm =
      answer === undefined || world.calls.get(answer.call)?.mayBePreVote ? 0 : (world.replyOf(answer).term ?? 0);
    if (replyTerm > Math.max(now.term, highestReceived))
      this.blame(
        "one-current-term",
        answer!,
        `replies with term ${replyTerm}, while getState says that it is in term ${now.term}`,
      );
    const receivedTerm = termOfTrigger(turn.trigger, call);
    // A timeout may legitimately raise the term right after the message, but then the disk has the same term as
    // `getState`.
    const isAhead = now.term > highestReceived && now.disk?.term !== now.term;
    if (
      state !== undefined &&
      receivedTerm === highestReceived &&
      highestReceived > before.term &&
      isAhead &&
      !now.isLeader
    )
      this.blame(
        "one-current-term",
        state,
        `receives a message with term ${highestReceived}, but getState then says that it is in term ${now.term}`,
      );
  }
}
