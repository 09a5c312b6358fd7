/** Checks that a server rejects a request from a lower term, and doesn't change its role because of it (Raft §5.1). */
import type { Trigger } from "../../../../engine/trace/turns";
import { Detector, type Answered, type Scene } from "../detector";

export class LowerTerm extends Detector {
  protected override onAnswer({ answer, call, request: { term, kind }, isSuccess }: Answered, { node }: Scene): void {
    if (isSuccess !== true || call.delivery?.incarnation !== node.incarnation) return;
    const { before } = call.delivery;
    if (before.term <= term) return;
    this.blame(
      "lower-term-refused",
      answer,
      {
        kind: "old-request-accepted",
        term: before.term,
        from: call.send.server,
        otherTerm: term,
        isVote: kind === "vote",
      },
      { peer: call.send.server, term },
    );
  }

  /**
   * Detects a leader that steps down, without a new term, in a turn that handled only requests from lower terms.
   * `before` is its state when the turn began, and a turn that `isCut` ended early.
   */
  override end({ turn, node, before, call, world }: Scene): void {
    const { trigger, waited } = turn;
    const { term } = before;
    if (turn.isCut || !before.isLeader || node.isLeader || node.term !== term) return;
    if (trigger.kind === "deliver" && call?.request !== undefined && !call.mayBePreVote && call.request.term < term) {
      const from = call.send.server;
      this.blame(
        "lower-term-refused",
        trigger,
        { kind: "deposed-by-old-request", term, from, otherTerm: call.request.term },
        { term, peer: from },
      );
    }
    // After a pause, a server handles all queued requests in one turn.
    const isOld = (each: Trigger) => each.kind === "deliver" && (world.requestOf(each)?.term ?? term) < term;
    if (waited.length > 0 && waited.every(isOld)) {
      this.blame(
        "lower-term-refused",
        trigger,
        { kind: "deposed-by-old-requests", term, requests: waited.length },
        { term },
      );
    }
  }
}
