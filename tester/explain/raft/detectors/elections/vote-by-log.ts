/** Checks that a server votes only for a candidate whose log is at least as up to date as its own (Raft §5.4.1). */
import { isKind } from "../../../search-lists";
import { isBehind } from "../../message";
import { isAnsweredAlone, knownLogEnd } from "../../observed-node";
import type { RaftFindings } from "../../rule";
import { logEnd } from "../../saved-state";
import { Detector, type Answered, type Scene } from "../detector";
import type { OneVote } from "./one-vote";

export class VoteByLog extends Detector {
  constructor(
    findings: RaftFindings,
    private readonly votes: OneVote,
  ) {
    super(findings);
  }

  protected override onAnswer({ answer, call, request, isSuccess }: Answered, { node, turn }: Scene): void {
    // Check only a granted vote, and only if no other request arrived before the reply, because that may have changed
    // the log.
    if (request.kind !== "vote" || isSuccess !== true || !isAnsweredAlone(call, node)) return;
    const { log: candidateEnd, term, candidate } = request;
    const { before } = call.delivery!;
    // Skip a repeat of an earlier vote: the server granted that vote when its log may have been shorter.
    const first = this.votes.voteOf(node.id, term);
    if (before.term > term || (first?.candidate === candidate && first.n < answer.n)) return;
    const voterEnd = knownLogEnd(node);
    // After a pause, one turn handles all queued requests, and the log in between is unknown.
    const isAlone = turn.waited.filter(isKind("deliver")).length <= 1;
    if (candidateEnd === undefined || voterEnd === undefined || !isAlone || !isBehind(candidateEnd, voterEnd)) return;
    // The candidate must also have been behind the log that was saved when its request arrived.
    if (voterEnd.isSaved && (before.disk === undefined || !isBehind(candidateEnd, logEnd(before.disk)))) return;
    this.blame(
      "vote-for-up-to-date-logs",
      answer,
      { kind: "vote-for-older-log", term, candidate, reported: candidateEnd, known: voterEnd },
      { peer: candidate, term },
    );
  }
}
