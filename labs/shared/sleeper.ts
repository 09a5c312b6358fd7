/**
 * Makes a leader of any design send a snapshot to a server that is about to receive the same entries the ordinary way.
 */
import { ARRIVAL_MS, type Cluster, type Hold, type NodeId, type ScenarioContext, type Selector } from "raftlab/kit";
import { pieces } from "./compaction";
import { carriesOneOf, ANNOUNCED_WITHIN_MS } from "./messages";

/**
 * A paused server that receives some entries, while its leader is led to believe that the server lacks them. A leader
 * that advances `nextIndex` only on replies already believes so. A leader that advances it when sending must get a
 * rejection first.
 */
export class Sleeper {
  private readonly cluster: Cluster;
  private readonly requests: Selector;
  private readonly entries: Hold;
  private readonly snapshots: Hold;
  private readonly answers: Hold;

  /** Pauses the server. Call this before you submit `commands` to the leader. */
  constructor(
    context: ScenarioContext,
    leader: NodeId,
    private readonly id: NodeId,
    private readonly commands: readonly string[],
  ) {
    const { cluster } = context;
    this.cluster = cluster;
    cluster.pause(id);
    this.requests = { from: leader, to: id, part: "request" };
    const isPiece = pieces(context).where!;
    const hasEntries = carriesOneOf(commands);
    this.snapshots = cluster.hold({ ...this.requests, where: (message) => !hasEntries(message) && isPiece(message) });
    this.entries = cluster.hold({ ...this.requests, where: hasEntries });
    this.answers = cluster.hold({ from: id, to: leader });
  }

  /**
   * If the next heartbeat overtakes the held entries, briefly resumes the server so that it rejects that heartbeat.
   * Then delivers the entries.
   */
  async refuseHeartbeats(): Promise<void> {
    const { cluster, id } = this;
    const next = cluster.capture(this.requests);
    await cluster.waitUpTo(ANNOUNCED_WITHIN_MS, () => next.seen.length > 0);
    next.close();
    await cluster.sleep(ARRIVAL_MS);
    if (this.snapshots.caught.length === 0 && !next.seen.every(carriesOneOf(this.commands))) {
      cluster.resume(id);
      await cluster.sleep(ARRIVAL_MS);
      cluster.pause(id);
    }
    cluster.release(this.entries, (caught) => [...caught].sort((a, b) => a.call - b.call));
  }

  /**
   * Delivers the rejections to the leader, and then the leader's snapshot (or its first piece) to the server. Returns
   * whether the leader sent a snapshot.
   */
  async untilSnapshot(): Promise<boolean> {
    const { cluster } = this;
    cluster.release(this.answers);
    await cluster.waitUpTo(ANNOUNCED_WITHIN_MS, () => this.snapshots.caught.length > 0);
    const isSent = this.snapshots.caught.length > 0;
    cluster.release(this.snapshots);
    return isSent;
  }
}
