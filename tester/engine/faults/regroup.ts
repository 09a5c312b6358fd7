/**
 * Helps a cluster elect a leader after a membership change, when the election needs the vote of a server that has
 * missed the change. That server doesn't call the new voters, so a healthy majority alone is no guarantee of progress
 * (docs/extending/changing-voters.md).
 */
import { ELECTION_GRACE_MS, LEADER_WITHIN_MS } from "../cluster/bounds";
import { engineOf, type ClusterEngine } from "../cluster/cluster";
import type { Cluster } from "../cluster/verbs";
import type { NodeId } from "../trace/event";

/** How often each voter gets a head start. */
const ROUNDS = 4;

/** Within this time, a new leader has heard from any voter whose term is higher. */
const KEEPS_LEADING_MS = 50;

/**
 * Gives each healthy voter in turn a head start, until one leads. A server that has missed a change runs its own
 * elections, so it has usually voted for itself when a new voter's request arrives, and a correct Raft that needs its
 * vote can take minutes to get it. Call this before you require progress from such a server. It requires nothing
 * itself.
 */
export async function regroup(cluster: Cluster): Promise<void> {
  const engine = engineOf(cluster);
  const members = engine.healthy() ?? [];
  const { majorities } = engine.votersOf().possible;
  const favorites = members.filter((id) => majorities.some(({ voters }) => voters.includes(id)));
  for (let round = 0; round < ROUNDS; round++) {
    for (const favorite of favorites) {
      if (await waitForStableLeader(engine, members)) return;
      const others = members.filter((id) => id !== favorite);
      for (const id of others) cluster.pause(id);
      await cluster.sleep(LEADER_WITHIN_MS);
      for (const id of others) cluster.resume(id);
    }
  }
}

/** Waits for a leader among the members, and returns whether there is one that lasts for `KEEPS_LEADING_MS`. */
async function waitForStableLeader(cluster: ClusterEngine, members: readonly NodeId[]): Promise<boolean> {
  const hasLeader = (): boolean => cluster.claimant(members) !== undefined && !hasOutdatedLeader(cluster, members);
  return (
    (await cluster.until(hasLeader, ELECTION_GRACE_MS)) && !(await cluster.until(() => !hasLeader(), KEEPS_LEADING_MS))
  );
}

/**
 * Whether a member still leads a term that is lower than a healthy voter's term. Such a leader may have missed the
 * change that added the voter, and so may never call it and learn the newer term. The leader and its followers then
 * keep refusing the voter's requests for votes.
 */
export function hasOutdatedLeader(cluster: ClusterEngine, members: readonly NodeId[]): boolean {
  const voters = cluster.votersOf().possible.votersAmong(members);
  const term = Math.max(...voters.map((id) => cluster.server(id).term));
  return members.some((id) => cluster.server(id).isLeader && cluster.server(id).term < term);
}
