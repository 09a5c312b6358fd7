/**
 * Tells the live page how long the cluster has had no leader that can commit. The laws can't say that, because they
 * check only what must never happen.
 */
import { LEADER_WITHIN_MS } from "../engine/cluster/bounds";
import type { LiveCluster } from "./live-cluster";

type Cluster = Pick<LiveCluster, "servers" | "majority" | "isOpen">;

/** An ordinary election is over before the page would mention it. */
const MENTIONED_FROM_S = 2;

function classify(cluster: Cluster): "led" | "leaderless" | "no majority" {
  const running = cluster.servers.filter(({ isUp, isPaused }) => isUp && !isPaused);
  const electable = running.filter(({ id }) => {
    const reached = running.filter((other) => cluster.isOpen(id, other.id) && cluster.isOpen(other.id, id));
    return reached.length >= cluster.majority;
  });
  if (electable.length === 0) return "no majority";
  return electable.some(({ isLeader }) => isLeader) ? "led" : "leaderless";
}

export class LeaderWatch {
  private state: ReturnType<typeof classify> = "led";
  private sinceUs = 0;

  constructor(private readonly cluster: Cluster) {}

  /** Call this several times a second. */
  look(nowUs: number): void {
    const state = classify(this.cluster);
    if (state !== this.state) this.sinceUs = nowUs;
    this.state = state;
  }

  /** Returns a sentence if progress has stopped. `isOverdue` means that the tests' time for an election has passed. */
  describe(nowUs: number): { text: string; isOverdue: boolean } | undefined {
    const seconds = Math.floor((nowUs - this.sinceUs) / 1_000_000);
    if (this.state === "led" || seconds < MENTIONED_FROM_S) return undefined;
    if (this.state === "no majority")
      return {
        text: `No majority has been up and connected for ${seconds} s, so nothing can commit.`,
        isOverdue: false,
      };
    const limit = `The tests allow ${LEADER_WITHIN_MS / 1_000} s if no messages are lost.`;
    const text = `A majority is up and connected, but has had no leader for ${seconds} s. ${limit}`;
    return { text, isOverdue: seconds * 1_000 >= LEADER_WITHIN_MS };
  }
}
