/** Checks that a server adopts any higher term that it sees, and clears its vote when it does (Raft §5.1). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { Trigger } from "../../../../engine/trace/turns";
import { isBehind, type AppendRequest, type RaftRequest } from "../../message";
import { knownLogEnd, termOfTrigger, type ObservedNode, type ObservedCall } from "../../observed-node";
import type { SavedState } from "../../saved-state";
import type { World } from "../../world";
import { Detector, firstEffectOf, type Answered, type Scene } from "../detector";
import type { TermMistake } from "../mistakes";
import { asksForVotes } from "./leadership";

/** A server may time out on an RPC and ignore its reply, so a reply that takes longer than this proves nothing. */
const REPLY_TIMEOUT_US = 100_000;

/** A reply with a higher term that a leader received, and the mistake to report if the leader stays in its term. */
interface HigherTermReply {
  at: Trigger;
  incarnation: number;
  term: number;
  mistake: TermMistake;
}

/**
 * Sees the run one turn at a time, a turn being a server's handling of one event. `node` is that server's current
 * state, and `before` is its state when the turn began. A turn's trigger is "deliver" if a request arrived, and
 * "return" if a reply did. A turn that `isCut` ended early, so it proves nothing.
 */
export class HigherTerm extends Detector {
  /**
   * A key `server sender term` for each request received. A leader's requests count too, because a server may save the
   * leader's ID as its vote.
   */
  private readonly asked = new Set<string>();
  /**
   * Higher-term replies, by leader. We check them only after time advances, since a leader may batch simultaneous
   * replies.
   */
  private readonly replies = new Map<NodeId, HigherTermReply>();
  /**
   * Each server's saved vote that nobody asked for. The program may not count it as a vote, so we wait for a refusal.
   */
  private readonly unrequestedVotes = new Map<
    NodeId,
    { at: EventOf<"save">; term: number; votedFor: NodeId; mistake: TermMistake }
  >();

  override begin({ turn, node, call, received: request }: Scene): void {
    this.checkRecordedReply(node, turn.trigger.atUs);
    if (request === undefined) return;
    // Once a term has a leader, a refused vote does no harm.
    if (request.kind !== "vote" && request.term === this.unrequestedVotes.get(node.id)?.term)
      this.unrequestedVotes.delete(node.id);
    this.asked.add(`${node.id} ${request.kind === "vote" ? request.candidate : call!.send.server} ${request.term}`);
  }

  /** Notes a save that enters a new term with a vote that nobody asked for, such as the previous term's vote. */
  protected override onSave(save: EventOf<"save">, savedAfter: SavedState, scene: Scene): void {
    const { node, world } = scene;
    const savedBefore = node.disk;
    if (savedBefore === undefined || !world.canRead.vote || savedAfter.term <= savedBefore.term) return;
    const { term, votedFor } = savedAfter;
    // A new vote may answer a message that we can't read. `unreadCandidacy` is -1 if the server has had no such
    // message.
    if (typeof votedFor !== "number" || (votedFor !== savedBefore.votedFor && node.unreadCandidacy >= 0)) return;
    if ((votedFor === node.id && mayBeCandidate(scene, term)) || this.asked.has(`${node.id} ${votedFor} ${term}`))
      return;
    const keptFromTerm = votedFor === savedBefore.votedFor ? savedBefore.term : undefined;
    const mistake = { kind: "unrequested-vote", term, votedFor, keptFromTerm } as const;
    const isFromLeader = scene.turn.trigger.kind === "deliver" && scene.call?.isByLeader === true;
    if (!isFromLeader) this.unrequestedVotes.set(node.id, { at: save, term, votedFor, mistake });
  }

  /**
   * Reports the unrequested vote once it does harm: the server refuses a candidate of that term whose log isn't behind
   * its own.
   */
  protected override onAnswer({ request, isSuccess }: Answered, { node }: Scene): void {
    const vote = this.unrequestedVotes.get(node.id);
    const own = knownLogEnd(node);
    if (vote === undefined || request.kind !== "vote" || isSuccess !== false) return;
    const { at, term, votedFor, mistake } = vote;
    if (request.term !== term || node.disk?.term !== term || node.disk.votedFor !== votedFor) return;
    if (request.log !== undefined && own !== undefined && isBehind(request.log, own)) return;
    this.unrequestedVotes.delete(node.id);
    this.blame("no-vote-unasked", at, mistake, { term });
  }

  override end(scene: Scene): void {
    const { turn, call } = scene;
    if (turn.isCut || call?.request === undefined) return;
    if (turn.trigger.kind === "deliver" && !call.mayBePreVote) this.checkRequest(call, call.request, scene);
    if (turn.trigger.kind === "return" && call.request.kind === "append") this.recordReply(call, call.request, scene);
  }

  override close(world: World): void {
    for (const id of this.replies.keys()) this.checkRecordedReply(world.server(id), Infinity);
  }

  private checkRequest(
    { send }: ObservedCall,
    { term, kind }: RaftRequest,
    { turn, node, before, world }: Scene,
  ): void {
    const answer = firstEffectOf(turn, "answer");
    if (answer === undefined || term <= before.term || node.term >= term) return;
    const isAccepted = world.replyOf(answer).isSuccess === true;
    // A server may refuse a vote without adopting its term, for example while it still hears from a leader.
    if (!isAccepted && kind !== "append") return;
    this.blame(
      "higher-term-adopted",
      answer,
      {
        kind: "higher-request-ignored",
        term: before.term,
        from: send.server,
        otherTerm: term,
        termAfter: node.term,
        isAccepted,
      },
      { term },
    );
  }

  private recordReply(
    { send, reply }: ObservedCall,
    request: AppendRequest,
    { turn, node, before, world }: Scene,
  ): void {
    const term = reply?.term;
    // A leader may ignore a server that it has removed.
    if (world.voters.ever.votersAmong([send.to]).length === 0) return;
    if (term === undefined || turn.trigger.atUs - send.atUs > REPLY_TIMEOUT_US || this.replies.has(node.id)) return;
    if (!before.isLeader || request.term !== before.term || term <= before.term || node.term >= term) return;
    const mistake: TermMistake = {
      kind: "higher-reply-ignored",
      term: before.term,
      from: send.to,
      otherTerm: term,
      termAfter: node.term,
    };
    this.replies.set(node.id, { at: turn.trigger, incarnation: node.incarnation, term, mistake });
  }

  /**
   * Reports the recorded reply if time has advanced and the same incarnation of the server is still in the old term.
   */
  private checkRecordedReply(node: ObservedNode, atUs: number): void {
    const last = this.replies.get(node.id);
    if (last === undefined || last.at.atUs >= atUs) return;
    this.replies.delete(node.id);
    if (last.incarnation !== node.incarnation || !node.isUp || node.term >= last.term) return;
    this.blame("higher-term-adopted", last.at, last.mistake, { term: last.term });
  }
}

/** Whether a server that votes for itself may be starting an election, rather than just adopting a message's term. */
function mayBeCandidate(scene: Scene, term: number): boolean {
  const { turn, call, node } = scene;
  const isOwnRequest = turn.trigger.kind === "return" && call?.request?.term === term;
  return (
    termOfTrigger(turn.trigger, call) !== term ||
    isOwnRequest ||
    turn.isCut ||
    node.candidateTerms.has(term) ||
    asksForVotes(scene)
  );
}
