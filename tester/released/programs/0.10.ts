/** Uses of `raftlab/kit` that compile with version 0.10. */
import { regroup, type Cluster } from "raftlab/kit";

export const helpAll = (clusters: readonly Cluster[]): Promise<void[]> => Promise.all(clusters.map(regroup));
