/** A server gives its free vote exactly if the candidate's log is at least as up to date as its own (Raft §5.4.1). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { Findings } from "../../findings";
import type { LogEnd } from "../../message";
import { lastIndex, lastTerm, reachesAsFar, type Saved } from "../../saved-state";
import { isAnsweredAlone, isSettled, type Seen } from "../../seen";
import type { Scene } from "../../world";
import { Detector } from "../detector";
import type { OneVote } from "./one-vote";
import { voteCallOf, type DeliveredVoteCall } from "./vote-calls";

export class VoteByLog extends Detector {
  /** Some server has refused a candidate for its log. So the program compares logs, but it may count positions wrongly. */
  private comparesLogs = false;
  /** The last term that each server has entered on a timer. It stands in it, even if its requests haven't left yet. */
  private readonly timedInto = new Map<NodeId, number>();

  constructor(
    findings: Findings,
    private readonly votes: OneVote,
  ) {
    super(findings);
  }

  protected override onAnswer(answer: EventOf<"answer">, scene: Scene): void {
    const call = voteCallOf(answer, scene);
    if (call === undefined || call.delivery.before.term > call.request.term) return;
    if (!isAnsweredAlone(call, scene.now)) return;
    // An answer that can't be read is neither a yes nor a no.
    const { yes, term } = scene.world.replyOf(answer);
    if (yes === true) this.checkGrant(answer, call, scene);
    if (yes === false && term === call.request.term) this.checkRefusal(answer, call, scene.now);
  }

  protected override onState({ server, term }: EventOf<"state">, { turn, before }: Scene): void {
    if (turn.trigger.kind === "fire" && term > before.term) this.timedInto.set(server, term);
  }

  private checkGrant(answer: EventOf<"answer">, { request, delivery }: DeliveredVoteCall, { now, turn }: Scene): void {
    const { log: end, term, candidate } = request;
    const isAlone = turn.waited.filter(({ kind }) => kind === "deliver").length <= 1;
    if (end === undefined || !isAlone || !isSettled(now)) return;
    if ([delivery.before.disk, now.disk].some((log) => log === undefined || reachesAsFar(log, end))) return;
    const log = now.disk!;
    const what =
      `${this.name(now.id)}, whose log ends at index ${lastIndex(log)} (term ${lastTerm(log)}), votes in term ` +
      `${term} for ${this.name(candidate)}, whose log ends at index ${end.index} (term ${end.term})`;
    const isMiscounted = this.comparesLogs && countsEntriesLeft(log, end);
    const rule = isMiscounted ? "positions-count-the-snapshot" : "vote-for-up-to-date-logs";
    this.report(rule, answer, [now.id, candidate], what, { term });
  }

  private checkRefusal(answer: EventOf<"answer">, { request, delivery }: DeliveredVoteCall, now: Seen): void {
    const { log: end, term, candidate } = request;
    const { before, isMerged } = delivery;
    if (end === undefined || isMerged || before.isLeader) return;
    if (this.votes.hasVoted(now.id, term) || now.stood.has(term) || this.timedInto.get(now.id) === term) return;
    this.comparesLogs ||= before.disk !== undefined && !reachesAsFar(before.disk, end);
    const own = ownEnd(before.disk, now, end);
    if (own === undefined) return;
    const what =
      `${this.name(now.id)}, which hasn't voted in term ${term}, refuses ${this.name(candidate)}, ` +
      `whose log ends at index ${end.index} (term ${end.term}) where its own ends at index ${own.index} (term ${own.term})`;
    const rule = (now.disk?.base ?? 0) > 0 ? "positions-count-the-snapshot" : "vote-where-it-is-free";
    this.report(rule, answer, [now.id, candidate], what, { term, isHint: true });
  }
}

/** The end of the server's own log, if it is certain that the other log is at least as up to date. */
function ownEnd(before: Saved | undefined, { disk, savesNothing, told }: Seen, other: LogEnd): LogEnd | undefined {
  if (before !== undefined && disk !== undefined && !savesNothing) {
    if (![before, disk].every((log) => reachesAsFar(log, other))) return undefined;
    return { index: lastIndex(disk), term: lastTerm(disk) };
  }
  const { end, isWhole } = told;
  if (end === undefined || !isWhole) return undefined;
  const isAsNew = other.term > end.term || (other.term === end.term && other.index >= end.index);
  return isAsNew ? end : undefined;
}

/** Whether the vote would be right if only the entries that a snapshot has left were counted. */
function countsEntriesLeft(log: Saved, told: LogEnd): boolean {
  return log.base > 0 && told.term === lastTerm(log) && told.index >= log.entries.length;
}
