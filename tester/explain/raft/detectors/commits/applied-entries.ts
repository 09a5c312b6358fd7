/**
 * Checks that a server applies each entry once, in order, and only when it can know that the entry is committed (Raft
 * §5.3).
 */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { isOfTurn, type ObservedNode } from "../../observed-node";
import type { Scene } from "../../world";
import { Detector } from "../detector";
import { CommitKnowledge } from "./commit-knowledge";
import type { LeaderCommits } from "./leader-commits";
import type { RaftFindings } from "../../rule";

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
    if (!this.knowledge.has(id)) this.knowledge.set(id, new CommitKnowledge(booted?.base ?? 0));
    return this.knowledge.get(id)!;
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
      const startedFrom = last === 0 ? "without a snapshot" : `with a snapshot up to index ${last}`;
      const what = `restarted ${startedFrom}, but the first entry it applies is index ${index}`;
      return this.blame("restored-as-saved", apply, what, { index, ranAt: [bootAt, n] });
    }
    const after = followsInstall ? `, after it received ${describeSnapshot(index - 1, last)}` : "";
    const what = `applies index ${index} ${describeOrder(index, applied)}${after}`;
    this.blame("applied-once-in-order", apply, what, { index, ranAt: [n, since] });
  }

  private checkFollower(apply: EventOf<"apply">, scene: Scene, commitKnowledge: CommitKnowledge): void {
    const { node, received, world } = scene;
    const { index } = apply;
    const more = { index, term: node.term };
    // A restarted server may know what is committed, if the program saves its commit index.
    if (node.incarnation > 1 && node.save !== undefined && world.savedStates.mayHoldCommitIndex(node.save.state, index))
      return;
    if (!commitKnowledge.hasHeardCommit && node.incarnation > 1) {
      const what = `After its restart, ${node.name} applies index ${index} before any leader has told it what is committed`;
      return this.findings.add("commit-to-the-last-new-entry", apply, [node.id], what, {
        ...more,
        ranAt: [apply.n, node.bootAt],
      });
    }
    // A stale leader's request prompted this apply, so what the current leader sent doesn't explain it.
    if (received?.kind === "append" && received.term < node.term) return;
    if (commitKnowledge.lacking !== undefined) return this.reportMismatch(apply, commitKnowledge.lacking, scene);
    const reason =
      commitKnowledge.leaderCommit < index
        ? `the highest leaderCommit it has received is ${world.describeNumber(commitKnowledge.leaderCommit, "commit")}`
        : `no AppendEntries from its leader has matched its log beyond index ${commitKnowledge.matched}`;
    this.blame(
      "commit-to-the-last-new-entry",
      apply,
      `applies index ${index}, but in term ${commitKnowledge.term} ${reason}`,
      more,
    );
  }

  /**
   * Reports an entry applied despite a mismatched AppendEntries. It mentions a rejection only if that was in the same
   * turn.
   */
  private reportMismatch(apply: EventOf<"apply">, lacking: { index: number; from: NodeId }, scene: Scene): void {
    const { node, turn, world } = scene;
    const from = this.name(lacking.from);
    const answer = turn.effects.find((each) => each.kind === "answer" && isOfTurn(turn, each));
    const isRefused = answer?.kind === "answer" && world.replyOf(answer).isSuccess === false;
    const what = `${isRefused ? "rejects" : "receives"} an AppendEntries from ${from} that doesn't match its saved log at index ${lacking.index}, but still applies index ${apply.index}`;
    const rule = isRefused ? "refusal-changes-nothing" : "previous-entry-checked";
    this.blame(rule, apply, what, { peer: lacking.from, index: apply.index, term: node.term });
  }
}

function describeOrder(index: number, applied: number): string {
  if (applied === 0) return "first";
  return index === applied ? "twice" : `right after index ${applied}`;
}

function describeSnapshot(index: number, applied: number): string {
  return index < applied
    ? `an old snapshot up to index ${index}`
    : `a snapshot up to index ${index} without applying it`;
}

/**
 * Whether the server acts as leader in this turn. getState shows a change of leadership only at the end of the turn.
 */
function isLeading({ turn, received, before, node }: Scene): boolean {
  if (received !== undefined && received.term > before.term) return false;
  return before.isLeader || node.isLeader || turn.effects.some((each) => each.kind === "state" && each.isLeader);
}
