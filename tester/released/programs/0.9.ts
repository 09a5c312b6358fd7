/** Uses of `raftlab/kit` that compile with version 0.9. */
import type { Cluster } from "raftlab/kit";

export const sparesOf = (cluster: Cluster): number[] => cluster.except(...cluster.voters);
