import type { Cluster } from "../cluster/verbs";
import type { NodeId } from "../trace/event";

/** The options of `repartition`. */
export interface Partitions {
  rounds: number;
  /** The minimum and maximum duration of a partition. */
  lastMs: readonly [number, number];
  /** The clerks to partition along with the servers. Other clerks can reach both sides. */
  clerks?: readonly NodeId[];
}

/** Repeatedly splits the cluster in two at random, and heals it at the end. */
export async function repartition(cluster: Cluster, { rounds, lastMs, clerks = [] }: Partitions): Promise<void> {
  const [least, most] = lastMs;
  for (let round = 0; round < rounds; round++) {
    const sides: [NodeId[], NodeId[]] = [[], []];
    for (const node of [...cluster.servers, ...clerks]) sides[cluster.rng.int(0, 1)].push(node);
    cluster.partition(...sides);
    await cluster.sleep(cluster.rng.int(least, most));
  }
  cluster.heal();
}
