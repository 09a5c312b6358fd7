/** Helps a cluster whose election needs the vote of a server with an outdated configuration. */
import { ELECTION_GRACE_MS, LEADER_WITHIN_MS, SETTLE_MS, type NodeId, type ScenarioContext } from "raftlab/kit";
import { submit } from "../cluster-steps";

/** How often each voter gets a head start. */
const ROUNDS = 4;

/** Gives a command to a leader among these servers, if one appears soon. Returns whether it applies that index. */
export async function tryToCommit(context: ScenarioContext, servers: readonly NodeId[]): Promise<boolean> {
  const { cluster } = context;
  await cluster.waitUpTo(ELECTION_GRACE_MS, () => cluster.claimant(servers) !== undefined);
  const leader = cluster.claimant(servers);
  if (leader === undefined) return false;
  const started = await submit(context, leader, "set r");
  const isApplied = (): boolean => started !== undefined && cluster.server(leader).applied >= started.index;
  await cluster.waitUpTo(SETTLE_MS, () => isApplied() || !cluster.server(leader).isLeader);
  return isApplied();
}

/**
 * A server that has missed changes runs its own elections, without asking the new voters. So it has usually voted for
 * itself when their requests arrive, and a correct Raft that needs its vote can take minutes to get it. This step
 * pauses all healthy servers but one, whose term then gets ahead. It ends at the first commit, and demands nothing.
 */
export async function regroup(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const servers = demands.owing();
  for (let round = 0; round < ROUNDS; round++) {
    for (const favorite of cluster.voters.filter((id) => servers.includes(id))) {
      if (await tryToCommit(context, servers)) return;
      // A leader may only be slow, and a pause would depose it.
      const paused = cluster.claimant(servers) === undefined ? servers.filter((id) => id !== favorite) : [];
      for (const id of paused) cluster.pause(id);
      await cluster.sleep(LEADER_WITHIN_MS);
      for (const id of paused) cluster.resume(id);
    }
  }
}
