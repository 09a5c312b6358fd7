/** Small steps that the tests of all labs share. */
import {
  ELECTION_GRACE_MS,
  KILL_GRACE_MS,
  percent,
  reliable,
  SETTLE_MS,
  type Capture,
  type Clerk,
  type Cluster,
  type Hold,
  type NodeId,
  type ScenarioContext,
  type Started,
} from "raftlab/kit";

// ---- roles ----

/** Waits for a leader. Returns it, and one of the other servers at random. */
export async function pickFollower({ cluster, demands }: ScenarioContext): Promise<NodeId[]> {
  const leader = await demands.leader();
  return [leader, cluster.rng.pick(cluster.except(leader))];
}

/** Waits for a leader. Returns it, and then all other servers in random order. */
export async function drawRoles({ cluster, demands }: ScenarioContext): Promise<NodeId[]> {
  const leader = await demands.leader();
  return [leader, ...cluster.rng.shuffle(cluster.except(leader))];
}

// ---- commands ----

/** Gives a new command to one server, and doesn't wait for agreement. Returns undefined if the server refuses it. */
export function submit(
  { cluster, demands }: ScenarioContext,
  server: NodeId,
  label: string,
): Promise<Started | undefined> {
  return demands.tryAt(server, cluster.command(label));
}

/** Gives several new commands to one server, and doesn't wait for agreement. */
export async function submitMany(
  context: ScenarioContext,
  server: NodeId,
  label: string,
  count: number,
): Promise<void> {
  for (let i = 0; i < count; i++) await submit(context, server, label);
}

/** Returns new commands, for a test that has to recognize them in messages or logs. */
export function makeCommands(cluster: Cluster, label: string, count: number): string[] {
  return Array.from({ length: count }, () => cluster.command(label));
}

/** Heals the network, and demands agreement on a new command. */
export function healAndAgree({ cluster, demands }: ScenarioContext, label: string): Promise<number> {
  cluster.heal();
  return demands.agree(label);
}

/** Demands agreement on a new command. Returns it with its index, so that a test can check later that it survived. */
export async function agreeOnNew(
  { cluster, demands }: ScenarioContext,
  label: string,
): Promise<{ index: number; command: string }> {
  const command = cluster.command(label);
  return { index: await demands.agree(label, { command }), command };
}

// ---- faults ----

/** Waits for a leader, disconnects it, and returns it. */
export async function disconnectLeader({ cluster, demands }: ScenarioContext): Promise<NodeId> {
  const leader = await demands.leader();
  cluster.disconnect(leader);
  return leader;
}

/** Waits for a leader, and disconnects one of the other servers at random. Returns the leader and that server. */
export async function disconnectFollower(context: ScenarioContext): Promise<NodeId[]> {
  const [leader, follower] = await pickFollower(context);
  context.cluster.disconnect(follower);
  return [leader, follower];
}

/** Partitions these servers from all other servers. */
export function splitOff(cluster: Cluster, ...side: NodeId[]): void {
  cluster.partition(side, cluster.except(...side));
}

/** Delivers the held messages in random order. */
export function releaseShuffled(cluster: Cluster, hold: Hold): void {
  cluster.release(hold, (caught) => cluster.rng.shuffle(caught));
}

/** Crashes these servers at once, and restarts them. */
export function reboot(cluster: Cluster, ...servers: NodeId[]): Promise<void> {
  for (const id of servers) cluster.crash(id);
  return cluster.restart(...servers);
}

/** Crashes all servers at once, and restarts them. */
export function restartAll(cluster: Cluster): Promise<void> {
  return reboot(cluster, ...cluster.servers);
}

/** Calls `kill` on every server, and waits long enough for any timer that is still set to fire. */
export function killAll(cluster: Cluster): Promise<void> {
  cluster.kill(...cluster.servers);
  return cluster.sleep(KILL_GRACE_MS + ELECTION_GRACE_MS);
}

/** Sleeps for a random whole number of milliseconds within these limits. */
export function sleepBetween(cluster: Cluster, minMs: number, maxMs: number): Promise<void> {
  return cluster.sleep(cluster.rng.int(minMs, maxMs));
}

/** Pauses all servers for `ms`, so that their clocks advance but nothing else happens. */
export async function skipTime(cluster: Cluster, ms: number): Promise<void> {
  for (const id of cluster.servers) cluster.pause(id);
  await cluster.sleep(ms);
  for (const id of cluster.servers) cluster.resume(id);
}

// ---- waits, each of which leaves a mark as `cluster.reach` does ----

/** Waits until the hold has caught a message. */
export function untilHeld(cluster: Cluster, mark: string, hold: Hold, withinMs: number): Promise<boolean> {
  return cluster.reach(mark, () => hold.caught.length > 0, withinMs);
}

/** Waits until the capture has seen a message. */
export function untilSeen(cluster: Cluster, mark: string, capture: Capture, withinMs: number): Promise<boolean> {
  return cluster.reach(mark, () => capture.seen.length > 0, withinMs);
}

/** Waits until a planned crash has happened. */
export function untilDown(cluster: Cluster, mark: string, server: NodeId, withinMs: number): Promise<boolean> {
  return cluster.reach(mark, () => !cluster.isUp(server), withinMs);
}

/** Waits until the server has applied the entry at `index`. */
export function untilApplied(
  cluster: Cluster,
  mark: string,
  server: NodeId,
  index: number,
  withinMs: number,
): Promise<boolean> {
  return cluster.reach(mark, () => cluster.server(server).applied >= index, withinMs);
}

// ---- closing steps, which check that the cluster can still change its leader ----

/** Disconnects the leader, waits for a new one, and reconnects the old one. Returns the new one. */
export async function anotherLeads(context: ScenarioContext): Promise<NodeId> {
  const old = await disconnectLeader(context);
  const leader = await context.demands.leader();
  context.cluster.reconnect(old);
  return leader;
}

/**
 * Disconnects the leader. The next leader must have all committed entries, and append new ones after them (Raft
 * §5.4.3).
 */
export async function anotherLeaderCommits(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const { index, command } = await agreeOnNew(context, "set t");
  const leader = await disconnectLeader(context);
  const next = await demands.agree("set u");
  if (next <= index) demands.at(index + 1, next);
  demands.holds(index, command);
  cluster.reconnect(leader);
}

/** Disconnects the leader. The next leader must accept a client's writes, and must have the earlier ones (Raft §8). */
export async function anotherServes(context: ScenarioContext, clerk: Clerk): Promise<void> {
  const { cluster, clients } = context;
  // Stop losing messages. A new leader may back up over a long log one entry at a time (Raft §5.3), and on a lossy
  // network it would be deposed before it finished.
  if (cluster.isLossy) cluster.become(reliable);
  await clients.append(clerk, "k9", "(v1)");
  const leader = await disconnectLeader(context);
  // Sometimes the read comes before the new leader's first write.
  if (cluster.rng.chance(percent(50))) await clients.get(clerk, "k9");
  await clients.append(clerk, "k9", "(v2)");
  await clients.get(clerk, "k9");
  cluster.reconnect(leader);
}

/** Replaces leaders in turn, with a random rest after each. Then the network heals, and one leader must stay. */
export async function replaceLeaders(
  context: ScenarioContext,
  { rounds, restsUpToMs }: Record<"rounds" | "restsUpToMs", number>,
): Promise<void> {
  const { cluster, demands } = context;
  for (let round = 0; round < rounds; round++) {
    await anotherLeads(context);
    await cluster.sleep(cluster.rng.int(0, restsUpToMs));
  }
  cluster.become(reliable);
  await cluster.sleep(SETTLE_MS);
  await demands.calm(SETTLE_MS);
}
