/** Checks the log that a candidate reports, and a voter's comparison of it with its own (Raft §5.4.1). */
import { isBehind, type LogEnd } from "../../message";
import { knownLogEnd, type ObservedNode, isAnsweredAlone } from "../../observed-node";
import { lastIndex, logEnd, type SavedState } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene, type Answered } from "../detector";
import type { ElectionMistake } from "../mistakes";
import { candidacyIn, type VoteCall } from "./vote-calls";
import { isKind } from "../../../search-lists";
import type { RaftFindings } from "../../rule";
import type { OneVote } from "./one-vote";

export class CandidateLog extends Detector {
  /**
   * The elections seen so far, as `server term`. We check only an election's first request, since retries may be stale.
   */
  private readonly elections = new Set<string>();

  override end(scene: Scene): void {
    const { turn, node, before } = scene;
    const call = candidacyIn(scene);
    const key = `${node.id} ${call?.request.term}`;
    if (call?.request.log === undefined || this.elections.has(key)) return;
    this.elections.add(key);
    // Check only a turn that ran to completion, and in which the candidate entered the request's term.
    if (!turn.isCut && node.term === call.request.term && before.term < node.term)
      this.check(call, call.request.log, scene);
  }

  /**
   * Compares the end of the log that a candidate reports with the end that we know. We know it from the candidate's
   * saved log or, without one, from the entries that it has sent or confirmed (`reportedLog`). That is only a lower
   * bound, so a longer log is a mistake only if the candidate can't have its last entry.
   */
  private check({ send, request: { term } }: VoteCall, reported: LogEnd, { node, before, world }: Scene): void {
    const known = knownLogEnd(node);
    const blame = (mistake: ElectionMistake, ranAt?: number[]) =>
      this.blame("request-vote-tells-the-own-log", send, mistake, { term, ranAt });
    if (reported.term >= term && reported.index > 0) return blame({ kind: "log-of-own-term", term, reported });
    if (known === undefined || isSame(reported, known)) return;
    const { isSaved } = known;
    // If the log was saved again in this turn, it may have changed after the request was built.
    if (isSaved && !endsAtPosition(before.disk, known)) return;
    const ends = { term, reported, known };
    if (isSaved && isLostInRestart(node, reported)) {
      const ranAt = [node.bootAt, send.n];
      this.blame("restored-as-saved", send, { kind: "log-lost-in-restart", ...ends }, { term, ranAt });
    } else if (isBehind(reported, known)) {
      const grewAt = isSaved ? node.save?.n : node.reportedLog.lastGrowthAt;
      blame({ kind: "log-misreported", ...ends }, [send.n, grewAt ?? send.n]);
    } else if (isInvented(node, reported, world)) blame({ kind: "log-invented", ...ends });
    // The candidate has contradicted its earlier messages, so they no longer show its log.
    if (!isSaved) node.reportedLog.forget();
  }
}

function isSame(one: LogEnd, other: LogEnd): boolean {
  return one.index === other.index && one.term === other.term;
}

function endsAtPosition(log: SavedState | undefined, end: LogEnd): boolean {
  return log !== undefined && isSame(logEnd(log), end);
}

/** Whether a server reports a shorter log than it booted with, although no leader can have truncated the log since. */
function isLostInRestart({ incarnation, booted, intactUpTo }: ObservedNode, end: LogEnd): boolean {
  return (
    incarnation > 1 && booted !== undefined && end.index < Math.min(lastIndex(booted), intactUpTo) && end.term === 0
  );
}

/** Whether a server can't have an entry: it wasn't leader in that term, and no server has sent it the entry. */
function isInvented({ id, led, hasUnread }: ObservedNode, { index, term }: LogEnd, world: World): boolean {
  if (index === 0 || hasUnread || led.has(term)) return false;
  return !world.allCalls.some(({ send, delivery, request }) => {
    if (send.to !== id || delivery === undefined) return false;
    if (request?.kind === "install") return request.lastIncludedIndex === index && request.lastIncludedTerm === term;
    if (request?.kind !== "append") return false;
    const { prevLogIndex: prev, prevLogTerm, entries } = request;
    return prev === index ? prevLogTerm === term : entries[index - prev - 1]?.term === term;
  });
}

/** Checks that a server votes only for a candidate whose log is at least as up to date as its own (Raft §5.4.1). */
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
