/** Generates the random walks of a search. A walk isn't a listed test, and may inject any fault that the lab part's tests may. */
import type { Clerk } from "../engine/cluster/clerk";
import type { Started } from "../engine/cluster/host";
import type { Cluster } from "../engine/cluster/verbs";
import { walk, type WalkOptions } from "../engine/faults/walk";
import { engineOf, type ClusterSetting } from "../engine/cluster/cluster";
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "../engine/faults/walk-moves";
import { reliable } from "../engine/net/profile";
import type { NodeId } from "../engine/trace/event";
import type { LabPart, SearchAbilities } from "./lab-part";
import { scenario, type ScenarioContext, type ScenarioDefinition, type Walkable } from "./scenario";
import type { Walk } from "./service";

/** The walks' names, which end in the number of servers. `walk-3` finds the most bugs per run, so it is listed most often. */
export const WALKS: readonly string[] = ["walk-3", "walk-3", "walk-3", "walk-3", "walk-4", "walk-5"];

/** The rate and size of occasional large commands, which are too big to share a message with other commands. */
const LARGE = { ppm: 10_000, bytes: 5_000 };

/** The number of episodes (short bursts of faults) in a walk from `WALKS`. A walk with clerks has half as many. */
const EPISODES = 12;

/** A walk starts with the minimum number of clerks, and adds one when all of them are waiting. */
const CLERKS = { fewest: 4, most: 7 };

/** How long a clerk may take to give up on unreachable servers and try the only reachable one. */
const FOUND_WITHIN_MS = 600;

/** The settings that a walk copies from a test. */
type Snapshots = Pick<ClusterSetting, "snapshotEvery" | "snapshotBytes" | "maxRaftState">;

export function walkIn(part: LabPart, name: string): ScenarioDefinition | undefined {
  if (!WALKS.includes(name)) return undefined;
  const setting = (field: keyof Snapshots): number | undefined =>
    Object.values(part.scenarios).find((test) => test[field] !== undefined)?.[field];
  const snapshots = {
    maxRaftState: setting("maxRaftState"),
    snapshotEvery: setting("snapshotEvery"),
    snapshotBytes: setting("snapshotBytes"),
  };
  return walkOf(part, snapshots, Number(name.at(-1)), {
    episodes: part.service === undefined ? EPISODES : EPISODES / 2,
  });
}

/** Returns a walk for a lab part, or undefined if the part doesn't allow walks. */
export function walkOf(
  { service, search }: Walkable,
  { maxRaftState, snapshotEvery, snapshotBytes }: Snapshots,
  servers: number,
  route: Route,
): ScenarioDefinition | undefined {
  const plan = { ...route, snapshots: snapshotEvery !== undefined || (maxRaftState ?? -1) >= 0 };
  const asked = service?.walk;
  const body =
    service === undefined
      ? search && ((stage: ScenarioContext) => withCommands(stage, search, plan))
      : asked && ((stage: ScenarioContext) => withClients(stage, asked, plan));
  const data = { points: 0, servers, network: reliable, maxRaftState, snapshotEvery, snapshotBytes };
  return body && scenario(`a random walk of ${servers} servers`, { ...data, shows: ["election"] }, body);
}

type Route = Pick<WalkOptions, "episodes" | "draw">;

interface Plan extends Route {
  snapshots: boolean;
}

async function withCommands(
  { cluster, demands }: ScenarioContext,
  { mayStart, mayCrash }: SearchAbilities,
  { snapshots, ...route }: Plan,
): Promise<void> {
  const { dice, servers } = cluster;
  const lastTaken = new Map<NodeId, Started | undefined>();
  let snapshotPpm: number | undefined;
  const offer = async (id: NodeId, count: number): Promise<void> => {
    for (let i = 0; mayStart && i < count; i++) {
      const command = cluster.command("set id", dice.chance(LARGE.ppm) ? LARGE.bytes : 0);
      lastTaken.set(id, await demands.tryAt(id, command));
    }
  };
  const work = async (): Promise<void> => {
    snapshotPpm ??= dice.pick([0, 100_000, 400_000]);
    for (const id of servers) {
      if (dice.chance(snapshotPpm)) await cluster.snapshot(id);
      if (cluster.server(id).isLeader) await offer(id, dice.pick([0, 1, 1, 1, 3]));
    }
  };
  const demand = async (): Promise<unknown> => {
    const leader = await demands.leader();
    if (!mayStart) return cluster.sleep(HEARTBEAT_MS);
    // Check the leader's last command first. A new command would commit it too, and hide that the leader made no progress on it.
    if (dice.chance(500_000)) await demands.appliedWhileLeading(leader, lastTaken.get(leader));
    return demands.agree("set after_faults");
  };
  const features = { commands: mayStart, crashes: mayCrash, snapshots, clerks: false };
  await walk(cluster, { ...route, features, work, offer, demand });
}

/** Runs a walk with clerks. Half of them only read, so that some are free to ask a deposed leader while writes are stuck. */
async function withClients(
  { cluster, clients }: ScenarioContext,
  asked: Walk,
  { snapshots, ...route }: Plan,
): Promise<void> {
  const { dice } = cluster;
  const clerks = await clients.several(CLERKS.fewest);
  const isIdle = ({ open }: Clerk): boolean => open === undefined;
  const operate = (clerk: Clerk, isRead: boolean): void =>
    void clerk.ask(...(isRead ? asked.read : asked.write(cluster.command("w"))));
  const work = (): void => {
    for (const [i, clerk] of clerks.entries()) if (isIdle(clerk) && dice.chance(400_000)) operate(clerk, i % 2 === 0);
  };
  const offer: WalkOptions["offer"] = async (id, count, kind) => {
    for (let i = 0; i < count; i++) {
      if (!clerks.some(isIdle) && clerks.length < CLERKS.most) clerks.push(await clients.clerk());
      if (!clerks.some(isIdle)) return;
      const clerk = dice.pick(clerks.filter(isIdle));
      operate(clerk, kind === undefined ? dice.chance(400_000) : kind === "read");
      await leadTo(cluster, clerk, id);
    }
  };
  const demand = async (): Promise<void> => {
    await clients.answered();
    await clients.ask(dice.pick(clerks), ...asked.read);
  };
  const features = { commands: true, crashes: true, snapshots, clerks: true };
  await walk(cluster, { ...route, features, work, offer, demand });
}

/** Steers a clerk to `server`, by cutting it off from the rest of `among` until it has sent `server` a request. */
export async function leadTo(
  cluster: Cluster,
  { id: clerk }: Clerk,
  server: NodeId,
  among = cluster.servers,
): Promise<void> {
  const astray = among.filter((id) => id !== server);
  for (const id of astray) cluster.cut(clerk, id);
  const sent = cluster.capture({ from: clerk, to: server });
  await engineOf(cluster).reachEditable(
    "a clerk contacts the chosen server",
    () => sent.seen.length > 0,
    FOUND_WITHIN_MS,
  );
  sent.close();
  await cluster.sleep(ROUND_TRIP_MS / 2);
  for (const id of astray) cluster.mend(clerk, id);
}
