/**
 * Checks that a server applies each entry once, in order, and only when it can know that the entry is committed (Raft
 * §5.3).
 */
import { getOrInsert } from "../../../../base/get-or-insert";
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { isOfTurn, type ObservedNode } from "../../observed-node";
import type { RaftFindings } from "../../rule";
import { Detector, type Scene } from "../detector";
import type { CommitMistake } from "../mistakes";
import { CommitKnowledge } from "./commit-knowledge";
import type { LeaderCommits } from "./leader-commits";

/**
 * Sees the run one turn at a time, a turn being a server's handling of one event. `node` is that server's current
 * state, and `before` is its state when the turn began. `node.booted` is the saved state that it booted with, whose
 * `base` is the last index of its snapshot. `turn.waited` lists the events that queued up during a pause. A finding's
 * `ranAt` lists the events whose code the report shows.
 */
export class AppliedEntries extends Detector {
  private readonly knowledge = new Map<NodeId, CommitKnowledge>();
  /** The event in which each server last applied an entry or a snapshot. */
  private readonly appliedAt = new Map<NodeId, number>();
  /**
   * The last snapshot that each server received. In some languages, delivering a stale one to the service isn't traced.
   */
  private readonly installs = new Map<NodeId, { n: number; index: number }>();

  constructor(
    findings: RaftFindings,
    private readonly leaders: LeaderCommits,
  ) {
    super(findings);
  }

  override begin({ node, turn, call, received, world }: Scene): void {
    const commitKnowledge = this.knowledgeOf(node);
    if (turn.trigger.kind === "boot") this.knowledge.set(node.id, commitKnowledge.restart(node.booted?.base ?? 0));
    if (call === undefined) return;
    if (turn.trigger.kind === "deliver") commitKnowledge.recordRequest(call, node, turn.waited.length > 0);
    if (received?.kind === "install")
      this.installs.set(node.id, { n: turn.trigger.n, index: received.lastIncludedIndex });
    if (turn.trigger.kind !== "return") return;
    this.leaders.acknowledgements.recordReply(call, node, world);
    // Once a leader can commit an entry, it may apply that entry at any later time, even after it becomes a follower.
    commitKnowledge.raise(this.leaders.committable(node, world));
  }

  protected override onApplySnapshot({ index, n }: EventOf<"applySnapshot">, { node }: Scene): void {
    this.appliedAt.set(node.id, n);
    this.knowledgeOf(node).raise(index);
  }

  protected override onApply(apply: EventOf<"apply">, scene: Scene): void {
    const { node } = scene;
    const commitKnowledge = this.knowledgeOf(node);
    this.checkOrder(apply, node);
    this.appliedAt.set(node.id, apply.n);
    if (apply.index <= commitKnowledge.commit) return;
    this.checkCommit(apply, scene, commitKnowledge);
    commitKnowledge.raise(apply.index);
  }

  override end({ node }: Scene): void {
    if (node.isLeader) this.knowledgeOf(node).recordLeadership(node);
  }

  /**
   * Checks an entry that a server applies beyond what it is known to have committed. A server may apply an entry long
   * after it commits it, and change its role in between. So this checks the rule of the role in which it committed, and
   * checks nothing if it may have committed in either role.
   */
  private checkCommit(apply: EventOf<"apply">, scene: Scene, commitKnowledge: CommitKnowledge): void {
    const { node, before, turn, world } = scene;
    const { lastLeadership, announced } = commitKnowledge;
    if (isLeading(scene)) {
      const term = before.isLeader && !node.isLeader ? before.term : node.term;
      const mayHaveCommittedAsFollower = apply.index <= announced && turn.trigger.kind !== "return";
      return mayHaveCommittedAsFollower ? undefined : this.leaders.check(apply, scene, term);
    }
    // A former leader applies an entry from its own log. If it has followed no later leader, it must have committed the
    // entry as leader. Otherwise, judge it as a follower only if a leader's message may have prompted the apply.
    if (lastLeadership !== undefined && apply.index <= lastLeadership.end) {
      const hasFollowed = commitKnowledge.term > lastLeadership.term;
      if (!hasFollowed) return this.leaders.check(apply, scene, lastLeadership.term);
      if (apply.index > announced && scene.received?.kind !== "append") return;
    }
    // After a message that we can't read, we don't know what the follower was told.
    if (world.canRead.append && !node.hasUnread) this.checkFollower(apply, scene, commitKnowledge);
  }

  private knowledgeOf({ id, booted }: ObservedNode): CommitKnowledge {
    return getOrInsert(this.knowledge, id, () => new CommitKnowledge(booted?.base ?? 0));
  }

  private checkOrder(apply: EventOf<"apply">, { id, applied, incarnation, bootAt, booted }: ObservedNode): void {
    const { index, n } = apply;
    const since = Math.max(this.appliedAt.get(id) ?? 0, bootAt);
    // After a restart, the service continues from the saved snapshot.
    const isFirst = applied === 0 && incarnation > 1;
    const last = isFirst ? booted?.base : applied;
    if (last === undefined || index === last + 1) return;
    const install = this.installs.get(id);
    const followsInstall = install !== undefined && install.n > since && install.index === index - 1;
    if (isFirst && !followsInstall) {
      return this.blame(
        "restored-as-saved",
        apply,
        { kind: "wrong-first-entry", index, snapshotEnd: last },
        { index, ranAt: [bootAt, n] },
      );
    }
    const snapshot = index - 1 < last ? "old" : "unapplied";
    const followsSnapshot = followsInstall ? snapshot : undefined;
    this.blame(
      "applied-once-in-order",
      apply,
      { kind: "out-of-order", index, lastApplied: applied, followsSnapshot },
      { index, ranAt: [n, since] },
    );
  }

  private checkFollower(apply: EventOf<"apply">, scene: Scene, commitKnowledge: CommitKnowledge): void {
    const { node, received, world } = scene;
    const { index } = apply;
    const more = { index, term: node.term };
    // A restarted server may know what is committed, if the program saves its commit index.
    if (node.incarnation > 1 && node.save !== undefined && world.savedStates.mayHoldCommitIndex(node.save.state, index))
      return;
    if (!commitKnowledge.hasHeardCommit && node.incarnation > 1) {
      const ranAt = [apply.n, node.bootAt];
      return this.blame("commit-to-the-last-new-entry", apply, { kind: "commit-unheard", index }, { ...more, ranAt });
    }
    // A stale leader's request prompted this apply, so what the current leader sent doesn't explain it.
    if (received?.kind === "append" && received.term < node.term) return;
    if (commitKnowledge.lacking !== undefined) return this.reportMismatch(apply, commitKnowledge.lacking, scene);
    const { term, leaderCommit, matched } = commitKnowledge;
    const mistake: CommitMistake =
      leaderCommit < index
        ? { kind: "beyond-leader-commit", index, term, leaderCommit: world.asSent(leaderCommit, "commit") }
        : { kind: "beyond-match", index, term, matched };
    this.blame("commit-to-the-last-new-entry", apply, mistake, more);
  }

  /**
   * Reports an entry applied despite a mismatched AppendEntries. It mentions a rejection only if that was in the same
   * turn.
   */
  private reportMismatch(apply: EventOf<"apply">, lacking: { index: number; from: NodeId }, scene: Scene): void {
    const { node, turn, world } = scene;
    const { index } = apply;
    const { from, index: mismatchAt } = lacking;
    const answer = turn.effects.find((each) => each.kind === "answer" && isOfTurn(turn, each));
    const isRefused = answer?.kind === "answer" && world.replyOf(answer).isSuccess === false;
    const rule = isRefused ? "refusal-changes-nothing" : "previous-entry-checked";
    this.blame(
      rule,
      apply,
      { kind: "applied-despite-mismatch", index, from, mismatchAt, isRefused },
      { peer: from, index, term: node.term },
    );
  }
}

/**
 * Whether the server acts as leader in this turn. getState shows a change of leadership only at the end of the turn.
 */
function isLeading({ turn, received, before, node }: Scene): boolean {
  if (received !== undefined && received.term > before.term) return false;
  return before.isLeader || node.isLeader || turn.effects.some((each) => each.kind === "state" && each.isLeader);
}
