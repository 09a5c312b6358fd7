/**
 * Checks that a leader commits only after a majority has acknowledged an entry from its own term (Raft §5.3, §5.4.2).
 * We observe a commit when the leader applies the entry.
 */
import type { EventOf } from "../../../../engine/trace/event";
import type { ObservedNode } from "../../observed-node";
import { lastIndex, termOfEntry } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene } from "../detector";
import { Acknowledgements } from "./acknowledgements";
import { EarlyCommits } from "./early-commits";

/**
 * The leader's log is its `savedLog` or, if no readable save shows it, what its messages revealed (`reportedLog`). A
 * majority is the smallest one (`fewest`) of any voters so far, so a change of voters never causes a false finding.
 */
export class LeaderCommits extends Detector {
  readonly acknowledgements = new Acknowledgements();
  private readonly earlyCommits = new EarlyCommits(this.findings, this.acknowledgements.confirmed);

  /**
   * Returns the highest index that a server may commit, given the acknowledgments that it has received. Returns 0 if
   * the entry at that index is too old to commit by counting replicas.
   */
  committable({ id, term, savedLog, reportedLog }: ObservedNode, world: World): number {
    const index = world.majorityIndexWith(this.acknowledgements.confirmed.indices(id, term));
    if (savedLog !== undefined && lastIndex(savedLog) < index) return 0;
    const entryTerm =
      savedLog === undefined ? (reportedLog.reportedTermAt(index) ?? term) : (termOfEntry(savedLog, index) ?? 0);
    return isTooOld(entryTerm, term) ? 0 : index;
  }

  /** Checks a server that applies an entry which it can only have committed as leader of this term. */
  check(apply: EventOf<"apply">, scene: Scene, term: number): void {
    const { node, world } = scene;
    const canReadReplication = (world.canReadAppendReplies && world.canRead.append) || world.servers === 1;
    // Replies that we can't read may be acknowledgments, so they would make any count too low.
    if (!canReadReplication || node.unreadAsLeader === term) return;
    // A follower confirms the entries that it was sent. It may claim to have more.
    const { confirmed, claimed } = this.acknowledgements;
    const highestFirst = confirmed.indices(node.id, term);
    const { fewest } = world.voters.ever;
    const majorityIndex = fewest === 1 ? Infinity : world.majorityIndexWith(highestFirst);
    if (majorityIndex < apply.index) return this.earlyCommits.report(apply, term, scene);
    // If the followers alone are no majority, the leader counted its own copy.
    if ((highestFirst[fewest - 1] ?? 0) < apply.index) this.checkOwnCopy(apply, node, world);
    // The leader may also believe a claim, which may cover an entry from its term.
    const believedIndex = Math.max(majorityIndex, world.majorityIndexWith(claimed.indices(node.id, term)));
    this.checkTerm(apply, node, believedIndex, term);
  }

  /** Checks that the leader has saved the entry. Unlike `savedLog`, `disk` also shows a program that never saves. */
  private checkOwnCopy(apply: EventOf<"apply">, { id, disk }: ObservedNode, world: World): void {
    const { index } = apply;
    if (disk === undefined || lastIndex(disk) >= index) return;
    const started = world.eventsOf("started", id, 0, apply.n).findLast((each) => each.index === index);
    this.blame(
      "saved-before-answered",
      apply,
      { kind: "own-copy-unsaved", index, savedEnd: lastIndex(disk) },
      { index, ranAt: [started?.n ?? apply.n] },
    );
  }

  /** Checks that the newest entry that the leader can think a majority has may be committed by counting. */
  private checkTerm(apply: EventOf<"apply">, node: ObservedNode, believedIndex: number, term: number): void {
    const { savedLog, reportedLog } = node;
    // If the entry isn't on disk yet, its term is unknown and may be the leader's, so report nothing.
    const newest =
      savedLog === undefined ? reportedLog.reportedTermAt(believedIndex) : termOfEntry(savedLog, believedIndex);
    if (newest === undefined || !isTooOld(newest, term)) return;
    this.blame(
      "own-term-commits",
      apply,
      { kind: "older-term-counted", index: apply.index, term, isInTerm: node.term === term, newestTerm: newest },
      { index: apply.index, term },
    );
  }
}

/**
 * Whether a leader must not commit an entry by counting its replicas. An entry from the immediately preceding term is
 * safe, because no other leader came in between.
 */
function isTooOld(entryTerm: number, leaderTerm: number): boolean {
  return entryTerm < leaderTerm - 1;
}
