/** Shared steps for the hardest tests of the key/value service. */
import { blackouts, LEADER_WITHIN_MS, repartition, type Cluster, type ScenarioContext } from "raftlab/kit";
import { workload } from "./workload";

/**
 * The faults begin after this many entries. Partitions may stop all progress, and the servers must have something to
 * forget.
 */
const ENTRIES_BEFORE = 3;

/**
 * Partitions come and go, and meanwhile all servers crash at once, `times` times. The partitions also separate
 * `clerks`.
 */
async function partitionsAndBlackouts(cluster: Cluster, times: number, clerks: readonly number[] = []): Promise<void> {
  const hasApplied = (id: number): boolean => cluster.server(id).applied >= ENTRIES_BEFORE;
  await cluster.reach("the first operations are applied", () => cluster.servers.some(hasApplied), LEADER_WITHIN_MS);
  await Promise.all([repartition(cluster, { rounds: 3, lastMs: [400, 1_200], clerks }), blackouts(cluster, times)]);
}

/** Five clients work on two keys during the partitions and crashes. */
export async function workloadUnderFaults(stage: ScenarioContext): Promise<void> {
  const work = { clerks: 5, operations: 12, keys: 2, thinkMs: 400 };
  await workload(stage, work, () => partitionsAndBlackouts(stage.cluster, 2));
}

/** Fifteen clients work on random keys during the partitions and crashes. The partitions also separate the clients. */
export async function splitWorkloadUnderFaults(stage: ScenarioContext): Promise<void> {
  const work = { clerks: 15, operations: 6, keys: 4, thinkMs: 700, putPpm: 150_000 };
  const idsOf = (clerks: readonly { id: number }[]): number[] => clerks.map(({ id }) => id);
  await workload(stage, work, (clerks) => partitionsAndBlackouts(stage.cluster, 1, idsOf(clerks)));
}
