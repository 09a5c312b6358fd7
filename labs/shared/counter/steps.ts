/** Steps for the tests of the state machine layer. */
import { reliable, SETTLE_MS, swarm, type Clerk, type NodeId, type ScenarioContext } from "raftlab/kit";
import { makeCommands, sleepBetween } from "../cluster-steps";

/**
 * How many increments `countEverywhere` tries, since a new leader applies old entries only after committing a new one.
 */
const ATTEMPTS = 3;

/** Runs `times` increments in a row. Returns the last count, or 0 if shrinking removed that increment from the run. */
export async function increment({ cluster, clients }: ScenarioContext, clerk: Clerk, times = 1): Promise<number> {
  let count = 0;
  for (let i = 0; i < times; i++) count = Number(await clients.ask(clerk, "increment", cluster.command("add")));
  return count;
}

/** Starts `count` concurrent submits at one server, without waiting for them. */
export function submitAt({ cluster }: ScenarioContext, clerk: Clerk, server: NodeId, count: number): void {
  const ids = makeCommands(cluster, "add", count);
  void clerk.ask("submitAt", server, ids);
}

/** The final step of a test without snapshots. */
export async function allServersCount(context: ScenarioContext, clerk: Clerk): Promise<void> {
  await countEverywhere(context, clerk);
  context.demands.noSnapshot();
}

/**
 * Runs one more increment. Every server whose Raft has delivered it must then have executed all requests. Each server
 * is asked for its count, and the laws check its reply.
 */
export async function countEverywhere(context: ScenarioContext, clerk: Clerk): Promise<void> {
  const { cluster, demands, clients } = context;
  if (cluster.isLossy) cluster.become(reliable);
  let count = 0;
  let index = Infinity;
  const hasIt = (id: NodeId): boolean => cluster.server(id).applied >= index;
  const members = demands.owing();
  for (let attempt = 0; attempt < ATTEMPTS && !members.every(hasIt); attempt++) {
    count = await increment(context, clerk);
    index = Math.max(...members.map((id) => cluster.server(id).applied));
    await cluster.waitUpTo(SETTLE_MS, () => members.every(hasIt));
  }
  cluster.mark("every Raft has delivered the last increment", members.every(hasIt));
  for (const id of members) await clients.ask(clerk, "awaitCount", id, hasIt(id) ? count : 0);
}

/** The faults of {@link incrementsUnderFaults}. */
export const RANDOM_FAULTS = [
  "disconnect",
  "partition",
  "hold",
  "echo",
  "lose",
  "duplicate",
  "delay",
  "crash",
  "crash within",
  "restart",
  "cut",
] as const;

/** Injects random faults while clients increment, and send submits to any server that claims to be leader. */
export async function incrementsUnderFaults(context: ScenarioContext, clerks: readonly Clerk[]): Promise<void> {
  const { cluster, clients } = context;
  const work = async (): Promise<void> => {
    for (let round = 0; round < 30; round++) {
      await sleepBetween(cluster, 10, 200);
      const clerk = cluster.rng.pick(clerks);
      const server = cluster.rng.pick(cluster.servers);
      if (clerk.open !== undefined) continue;
      if (cluster.server(server).isLeader) submitAt(context, clerk, server, 3);
      else void clerk.ask("increment", cluster.command("add"));
    }
  };
  await Promise.all([work(), swarm(cluster, { steps: 12, commands: false, crashes: true })]);
  cluster.heal();
  await clients.answered(...clerks);
}

/**
 * Partitions the network: the leader and the clerk `stranded` on one side, the other servers and `free` on the other.
 * Returns the leader.
 */
export async function strand({ cluster, demands }: ScenarioContext, stranded: Clerk, free: Clerk): Promise<NodeId> {
  const leader = await demands.leader();
  cluster.partition([leader, stranded.id], [...cluster.except(leader), free.id]);
  return leader;
}
