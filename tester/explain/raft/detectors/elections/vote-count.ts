/** Checks that a candidate becomes leader when a majority has voted for it in this term, and not before (Raft §5.2). */
import { getOrInsert } from "../../../../base/get-or-insert";
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { ObservedNode, ObservedCall } from "../../observed-node";
import type { SavedState } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene } from "../detector";
import type { ElectionMistake } from "../mistakes";
import { isVoteCall } from "./vote-calls";

/** A candidate that has votes from a majority, but isn't leader yet. */
interface Elected {
  at: EventOf<"return">;
  term: number;
  incarnation: number;
  voters: NodeId[];
  /** The event in which the candidate requested these votes. */
  electionStartedAt: number;
}

/** The maximum time that a program may take to become leader after the deciding vote arrives. */
const BECOME_LEADER_US = 100_000;
/**
 * A candidate may ignore a reply that takes longer than this. Even a bad network allows several round trips in this
 * time.
 */
const PROMPT_REPLY_US = 50_000;

/**
 * Sees the run one turn at a time, a turn being a server's handling of one event. `node` is that server's current
 * state, `before` is its state when the turn began, and `node.led` holds the terms that it has led. A "return" event is
 * the arrival of a reply. A turn that `isCut` ended early, so it proves nothing. `voters.ever` covers every membership
 * so far: `areTooFew` holds only if the votes are a majority of none, and `isMadeBy` only if they are a majority of
 * all.
 */
export class VoteCount extends Detector {
  /**
   * Maps `candidate incarnation term` to its possible voters. A voter's value is true if the candidate certainly knows
   * of the vote.
   */
  private readonly voters = new Map<string, Map<NodeId, boolean>>();
  private readonly elected = new Map<NodeId, Elected>();
  /** The latest term in which each server has saved a vote for itself. */
  private readonly savedOwnVote = new Map<NodeId, number>();
  /** The event in which each server entered its current term. */
  private readonly electionStartedAt = new Map<NodeId, number>();

  override begin({ turn: { trigger }, node, call, world }: Scene): void {
    this.checkBecomesLeader(node, trigger.atUs, world);

    if (trigger.kind !== "return" || !isVoteCall(call) || !world.canReadVoteReplies || call.reply?.isSuccess === false)
      return;
    const voters = this.votersOf(node, call.request.term);
    const isCertain = call.reply?.isSuccess === true && trigger.atUs - call.send.atUs <= PROMPT_REPLY_US;
    voters.set(call.send.to, isCertain || voters.get(call.send.to) === true);
  }

  protected override onSave({ server }: EventOf<"save">, { votedFor, term }: SavedState): void {
    if (votedFor === server) this.savedOwnVote.set(server, term);
  }

  /** Checks that a new leader may have had a majority. Every reply that isn't a clear refusal counts as a vote. */
  protected override onState(state: EventOf<"state">, scene: Scene): void {
    const { node, world, turn, before } = scene;
    if (state.term > before.term) this.electionStartedAt.set(node.id, state.n);
    const canReadVotes = (world.canReadVoteReplies && world.canRead.vote) || world.servers <= 1;
    if (!state.isLeader || turn.isCut || node.led.has(state.term) || !canReadVotes) return;
    const voters = [...this.votersOf(node, state.term).keys()];
    const { ever } = world.voters;
    const isElected = !ever.areTooFew(voters);
    if (isElected && ever.areTooFew(voters.filter((id) => id !== node.id))) this.checkOwnVoteSaved(state, node);
    // Don't report a server that received an unreadable message in this term, which may have been a vote. Nor one that
    // was already leader: staying leader in a new term breaks a different rule.
    const isExcused = node.unreadCandidacy === state.term || before.isLeader;
    if (!isElected && !isExcused) this.reportTooFewVotes(state, voters.length, scene);
  }

  /** Notes when a vote completes a majority. */
  override end({ node, turn, call, world }: Scene): void {
    if (turn.trigger.kind !== "return" || turn.isCut || call?.request?.kind !== "vote" || !world.canReadVoteReplies)
      return;
    const { term } = call.request;
    if (call.reply?.isSuccess !== true || !isCandidate(node, term) || this.elected.has(node.id)) return;
    const voters = [...this.votersOf(node, term)].flatMap(([voter, isCertain]) => (isCertain ? voter : []));
    if (!world.voters.ever.isMadeBy(voters) || hasSentOtherRequest(world, call, turn.trigger.n)) return;
    this.elected.set(node.id, {
      at: turn.trigger,
      term,
      incarnation: node.incarnation,
      voters,
      electionStartedAt: call.send.n,
    });
  }

  private votersOf({ id, incarnation }: ObservedNode, term: number): Map<NodeId, boolean> {
    const key = `${id} ${incarnation} ${term}`;
    return getOrInsert(this.voters, key, () => new Map([[id, true]]));
  }

  /**
   * Reports a candidate that certainly had a majority, but still doesn't lead `BECOME_LEADER_US` later. A new term or a
   * restart in the meantime excuses it.
   */
  private checkBecomesLeader(node: ObservedNode, atUs: number, world: World): void {
    const last = this.elected.get(node.id);
    if (last === undefined) return;
    const isOver = node.term !== last.term || node.incarnation !== last.incarnation || node.led.has(last.term);
    if (!isOver && atUs - last.at.atUs < BECOME_LEADER_US) return;
    this.elected.delete(node.id);
    if (isOver || leadsLater(world, last)) return;
    const others = last.voters.filter((id) => id !== node.id);
    this.blame(
      "majority-elects",
      last.at,
      { kind: "majority-ignored", term: last.term, voters: others },
      {
        term: last.term,
        isStandstill: true,
        ranAt: [last.at.n, last.electionStartedAt],
      },
    );
  }

  /** Checks that the leader has saved its own vote when that vote is needed for the majority. */
  private checkOwnVoteSaved(state: EventOf<"state">, { id, disk }: ObservedNode): void {
    if (disk === undefined || this.savedOwnVote.get(id) === state.term) return;
    // `votedFor` is undefined if no vote request has revealed the servers' IDs. Then assume that the server voted for
    // itself.
    const isOwn = disk.votedFor === undefined || disk.votedFor === id;
    if (disk.term > state.term || (disk.term === state.term && isOwn)) return;
    this.blame(
      "saved-before-answered",
      state,
      { kind: "own-vote-unsaved", term: state.term },
      {
        term: state.term,
        subcase: "unsaved-vote",
        ranAt: [this.electionStartedAt.get(id) ?? state.n],
      },
    );
  }

  private reportTooFewVotes(state: EventOf<"state">, votes: number, { node, world, turn, call }: Scene): void {
    const { term } = state;
    const isStale = turn.trigger.kind === "return" && call?.request?.kind === "vote" && call.request.term !== term;
    const staleTerm = isStale ? call.request!.term : undefined;
    const mistake: ElectionMistake =
      turn.trigger.kind === "boot" && node.incarnation > 1
        ? { kind: "leads-after-restart", term }
        : { kind: "too-few-votes", term, votes, servers: world.servers, staleTerm };
    this.blame("majority-elects", state, mistake, {
      term,
      ranAt: [state.n, this.electionStartedAt.get(node.id) ?? state.n],
    });
  }
}

/**
 * Whether `getState` later reports the server as leader. That report may be delayed while the server holds its lock.
 */
function leadsLater(world: World, { at, term }: Elected): boolean {
  return world.eventsOf("state", at.server).some((each) => each.isLeader && each.term === term);
}

/** Whether a server is a candidate in this term, and hasn't voted for another server since. */
function isCandidate(node: ObservedNode, term: number): boolean {
  const hasGivenItsVote = node.savedLog !== undefined && node.savedLog.votedFor !== node.id;
  return node.term === term && node.candidateTerms.has(term) && !node.led.has(term) && !hasGivenItsVote;
}

/**
 * Whether a candidate has since sent a different kind of request. It may have abandoned the election and started a
 * pre-vote.
 */
function hasSentOtherRequest(world: World, { send }: ObservedCall, until: number): boolean {
  return world.between(send.server, send.n, until).some((each) => each.kind === "send" && each.method !== send.method);
}
