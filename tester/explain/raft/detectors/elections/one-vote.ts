/** Checks that a server votes for one candidate per term, and keeps that vote even across a crash (Raft §5.2). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { VoteRequest } from "../../message";
import type { ObservedNode } from "../../observed-node";
import type { RaftFinding, RuleName } from "../../rule";
import type { SavedState } from "../../saved-state";
import { Detector, type Answered, type Scene } from "../detector";
import type { FirstVote } from "../mistakes";
import { candidacyIn } from "./vote-calls";

interface Vote {
  candidate: NodeId;
  /** Whether the server saved anything between the request and its reply. */
  isSaved: boolean;
  incarnation: number;
  n: number;
}

/**
 * `node` is the current state of the server whose event is being examined. Its `incarnation` counts its boots, `disk`
 * is its last save, and `booted` is the saved state that it booted with. A finding's `ranAt` lists the events whose
 * code the report shows.
 */
export class OneVote extends Detector {
  /** Each server's first vote in each term, keyed by `server term`. */
  private readonly votes = new Map<string, Vote>();
  /** The `server term` keys for which a save showed that the vote was gone. */
  private readonly cleared = new Set<string>();

  voteOf(server: NodeId, term: number): Vote | undefined {
    return this.votes.get(`${server} ${term}`);
  }

  /** Detects a save that drops the vote although the term stays the same. */
  protected override onSave(save: EventOf<"save">, next: SavedState, { node, turn }: Scene): void {
    const { disk } = node;

    if (disk === undefined || disk.term === 0) return;
    const { term, votedFor } = disk;
    if (next.term !== term || next.votedFor === votedFor || typeof votedFor !== "number") return;
    if (next.votedFor === null || turn.trigger.kind === "boot") this.cleared.add(`${node.id} ${term}`);
    if (next.votedFor !== null) return;
    if (!node.hasSaved && node.incarnation > 1) {
      this.blame(
        "vote-survives-a-crash",
        save,
        { kind: "vote-lost-in-restart", term, votedFor },
        { term, ranAt: [node.bootAt, save.n] },
      );
    } else {
      this.blame("vote-kept-in-its-term", save, { kind: "vote-dropped", term, votedFor }, { term });
    }
  }

  protected override onAnswer({ answer, call, request, isSuccess }: Answered, { node }: Scene): void {
    if (request.kind !== "vote" || isSuccess !== true || call.delivery?.incarnation !== node.incarnation) return;
    const { term, candidate } = request;
    // Granting a request from an old term breaks another rule, which lower-term.ts checks.
    if (call.delivery.before.term > term) return;
    const first = this.voteOf(node.id, term);
    if (first === undefined) {
      const isSaved = (node.save?.n ?? -1) > call.delivery.at.n;
      this.votes.set(`${node.id} ${term}`, { candidate, isSaved, incarnation: node.incarnation, n: answer.n });
    } else if (first.candidate !== candidate) this.reportSecondVote(answer, request, first, node);
  }

  /**
   * Records a candidate's vote for itself. If it sends itself a RequestVote, we record its reply to that request
   * instead.
   */
  override end(scene: Scene): void {
    const { node, turn } = scene;
    const call = candidacyIn(scene);
    if (call === undefined || this.voteOf(node.id, call.request.term) !== undefined) return;
    if (turn.effects.some((each) => each.kind === "send" && each.to === node.id)) return;
    const vote = { candidate: node.id, isSaved: true, incarnation: node.incarnation, n: call.send.n };
    this.votes.set(`${node.id} ${call.request.term}`, vote);
  }

  /**
   * Reports a second vote in one term. If the server restarted in between, its disk decides which rule it broke: it
   * never saved the first vote, cleared it, or didn't restore it.
   */
  private reportSecondVote(
    answer: EventOf<"answer">,
    { term, candidate }: VoteRequest,
    vote: Vote,
    node: ObservedNode,
  ): void {
    const firstVote = this.fateOf(vote, term, node);
    const first = vote.candidate === node.id ? undefined : vote.candidate;
    if (firstVote === "unsaved" && first === undefined) return;
    const blame = (rule: RuleName, more: Partial<RaftFinding>) =>
      this.blame(
        rule,
        answer,
        { kind: "second-vote", term, first, second: candidate, firstVote },
        { term, earlier: vote.n, peer: candidate, ...more },
      );
    switch (firstVote) {
      case "same-boot":
        return blame("one-vote-a-term", { ranAt: [answer.n, vote.n] });
      case "cleared":
        return blame("vote-kept-in-its-term", { ranAt: [answer.n, vote.n] });
      // The server either didn't restore the vote or ignores it. The trace doesn't show which.
      case "saved":
      case "unreadable":
        return blame("vote-survives-a-crash", { ranAt: [node.bootAt, answer.n] });
      case "unsaved":
      case "nothing-saved":
        return blame("saved-before-answered", { ranAt: [vote.n], isMissed: true, subcase: "unsaved-vote" });
    }
  }

  private fateOf(vote: Vote, term: number, { id, booted, incarnation }: ObservedNode): FirstVote {
    if (vote.incarnation === incarnation) return "same-boot";
    // The disk can't be read. The trace shows only whether the server saved at all.
    if (booted === undefined) return vote.isSaved ? "unreadable" : "nothing-saved";
    if (booted.term === term && booted.votedFor === vote.candidate) return "saved";
    return this.cleared.has(`${id} ${term}`) ? "cleared" : "unsaved";
  }
}
