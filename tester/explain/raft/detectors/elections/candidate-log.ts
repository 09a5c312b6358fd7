/** Checks that a RequestVote carries the index and term of the candidate's last entry (Raft §5.4.1). */
import { isBehind, type LogEnd } from "../../message";
import { knownLogEnd, type ObservedNode } from "../../observed-node";
import { lastIndex, logEnd, type SavedState } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene } from "../detector";
import type { ElectionMistake } from "../mistakes";
import { candidacyIn, type VoteCall } from "./vote-calls";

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
