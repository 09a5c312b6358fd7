/** Checks that only a message from the current leader or a granted vote resets the election timer (Raft §5.2). */
import type { Turn } from "../../../../engine/trace/turns";
import { isKind } from "../../../search-lists";
import type { ObservedNode } from "../../observed-node";
import { Detector, firstEffectOf, type Scene } from "../detector";

/** We treat a timer of at least this length as an election timeout. */
const ELECTION_TIMEOUT_US = 100_000;
const PRE_VOTE = /pre_?vote/i;

export class TimerResets extends Detector {
  private hasPreVotes = false;

  override begin({ call }: Scene): void {
    if (call === undefined || this.hasPreVotes) return;
    this.hasPreVotes =
      call.mayBePreVote || (call.request === undefined && PRE_VOTE.test(call.send.method + call.send.args));
  }

  /**
   * Whether a server may restart its timer when it leaves a term. A candidate may, since it becomes a follower. With
   * pre-votes any server may, because only a candidate that can win raises the term.
   */
  private mayRestartAfter(term: number, { candidateTerms }: ObservedNode): boolean {
    return candidateTerms.has(term) || this.hasPreVotes;
  }

  override end({ turn, node, before, call, received, world }: Scene): void {
    const { trigger } = turn;
    // Check only a turn that handles a real request and that ran to completion (`isCut` means that it didn't). `before`
    // is the server's state before the request.
    if (turn.isCut || received === undefined || call!.mayBePreVote) return;
    if (before.isLeader || !resetsTimer(turn, call!.send.call)) return;
    // The rule ensures that elections start, which isn't the duty of a server that may not be a voter.
    if (world.voters.ever.votersAmong([node.id]).length === 0) return;
    const { term, kind } = received;
    const from = call!.send.server;
    if (kind !== "vote" && term < before.term) {
      this.blame(
        "timer-reset-by-the-right-things",
        trigger,
        { kind: "timer-reset-by-old-term", term: before.term, from, otherTerm: term },
        { term: before.term },
      );
    }
    const answer = firstEffectOf(turn, "answer");
    const mayRestart = term > before.term && this.mayRestartAfter(before.term, node);
    if (kind === "vote" && answer !== undefined && world.replyOf(answer).isSuccess === false && !mayRestart) {
      this.blame(
        "timer-reset-by-the-right-things",
        trigger,
        { kind: "refusal-restarts-the-timer", term, from },
        { term },
      );
    }
  }
}

/**
 * Whether this call reset the timer: the turn cleared a timer ("disarm") and set a long one ("arm"). False if the turn
 * also replies to another call, which may have caused the reset.
 */
function resetsTimer({ effects }: Turn, call: number): boolean {
  return (
    effects.every((each) => each.kind !== "answer" || each.call === call) &&
    effects.some(isKind("disarm")) &&
    effects.some((each) => each.kind === "arm" && each.delayUs >= ELECTION_TIMEOUT_US)
  );
}
