/** Steps that change the voters of a cluster. */
import { ARRIVAL_MS } from "raftlab/kit";
import type { Cluster, NodeId, ScenarioContext, Started, VoterChange } from "raftlab/kit";
import { changesAreMade } from "./laws";
import { regroup } from "./regroup";

const OFFER_EVERY_MS = 200;

/** A healthy cluster loses a change only if its leader is deposed just then. */
const LOSSES_MAX = 10;

/** A command may commit its leader's removal, or outlast its leader's term. Then the next leader needs another. */
const READY_TRIES = 3;

/** A change that a leader has accepted. */
export interface Accepted extends Started {
  leader: NodeId;
  change: VoterChange;
}

/** Returns the voters with each of these servers added if it is missing, and removed otherwise. */
export function toggled(voters: readonly NodeId[], ...servers: NodeId[]): NodeId[] {
  const result = new Set(voters);
  for (const id of servers) if (!result.delete(id)) result.add(id);
  return [...result].sort((a, b) => a - b);
}

/** Returns the voters except these, in random order. */
export function otherVoters(cluster: Cluster, ...servers: NodeId[]): NodeId[] {
  return cluster.rng.shuffle(cluster.voters.filter((id) => !servers.includes(id)));
}

/** Gives a change to one server, once. Returns undefined if the server refuses it. */
export async function offer(
  { cluster, demands }: ScenarioContext,
  leader: NodeId,
  voters: NodeId[],
): Promise<Accepted | undefined> {
  const change = { voters, id: cluster.command("change") };
  const started = await demands.tryAt(leader, change);
  return started && { ...started, leader, change };
}

/** Commits a command, which decides any open change, and returns a voter that leads and has committed in its term. */
export async function readyLeader({ cluster, demands }: ScenarioContext): Promise<NodeId> {
  for (let tries = 0; tries < READY_TRIES; tries++) {
    const terms = cluster.servers.map((id) => cluster.server(id).term);
    await demands.agree("set x");
    const leader = cluster.claimant(cluster.voters);
    if (leader !== undefined && cluster.server(leader).term === terms[leader]) return leader;
  }
  return cluster.claimant(cluster.voters) ?? demands.leader();
}

/**
 * Requires a leader to accept a change that adds or removes one server. Returns before any message about it arrives,
 * so a fault that follows at once keeps the change open.
 *
 * @param choose returns the server, given the current leader
 */
export async function beginChange(
  context: ScenarioContext,
  choose: (leader: NodeId) => NodeId,
): Promise<Accepted & { server: NodeId }> {
  const { cluster, demands } = context;
  const debt = demands.change();
  for (;;) {
    const leader = await readyLeader(context);
    // A leader may send nothing to a follower while a reply is on its way.
    await cluster.sleep(ARRIVAL_MS);
    const state = cluster.server(leader);
    const { term } = state;
    const server = choose(leader);
    const voters = toggled(cluster.voters, server);
    const action = `${voters.includes(server) ? "add" : "remove"} ${cluster.name(server)}`;
    cluster.step(`ask ${cluster.name(leader)} to ${action}`);
    do {
      const owed = `a leader to accept the change to ${action}`;
      if (debt.isOverdue) debt.miss({ servers: [], owed, law: changesAreMade.name });
      const accepted = await offer(context, leader, voters);
      if (accepted !== undefined) return { ...accepted, server };
      await cluster.waitUpTo(OFFER_EVERY_MS, () => false);
    } while (state.isLeader && state.term === term);
  }
}

/** Requires the voters to decide an accepted change. It needs no further command, unless its leader is deposed. */
export async function finishChange(context: ScenarioContext, accepted: Accepted): Promise<void> {
  const { cluster, demands } = context;
  await demands.appliedWhileLeading(accepted.leader, accepted);
  if (accepted.change.voters.length > cluster.voters.length) await regroup(context);
  await demands.agree("set z");
}

/** Requires the cluster to add or remove each of these servers in turn. */
export async function toggle(context: ScenarioContext, ...servers: NodeId[]): Promise<void> {
  const { cluster, demands } = context;
  for (const server of servers) {
    const wasVoter = cluster.voters.includes(server);
    for (let lost = 0; cluster.voters.includes(server) === wasVoter; lost++) {
      const got = `leaders accepted it ${lost} times, but no server applied it`;
      demands.that(lost < LOSSES_MAX, "the change to be committed", got, changesAreMade);
      await finishChange(context, await beginChange(context, () => server));
    }
  }
}

/** Removes followers until this many voters remain. Each crashes as soon as its removal is complete. */
export async function shrinkTo(context: ScenarioContext, size: number): Promise<void> {
  const { cluster, demands } = context;
  while (cluster.voters.length > size) {
    const [follower] = otherVoters(cluster, await demands.leader());
    await toggle(context, follower);
    cluster.crash(follower);
  }
}

/** Restarts a server that doesn't vote, adds it, and returns it. */
export async function addServer(context: ScenarioContext, server?: NodeId): Promise<NodeId> {
  const { cluster } = context;
  const added = server ?? cluster.rng.pick(cluster.except(...cluster.voters));
  await cluster.restart(added);
  await toggle(context, added);
  return added;
}
