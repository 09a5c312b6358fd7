import { ARRIVAL_MS, percent, scenario, type Cluster, type Hold, type ScenarioContext } from "raftlab/kit";
import { anotherLeaderCommits, healAndAgree, sleepBetween, submit } from "../../shared/cluster-steps";

/** The number of random events. */
const STEPS = 24;

/** Longer than a backup's view change timeout. */
const PATIENCE_MS = 5_000;

/** Time for a few messages on healthy links. The next random event may happen between any two of them. */
const MOMENT_MS = 6;

/**
 * Any two of three replicas are a majority, so each majority overlaps with the previous one. The connected pair changes
 * at random, often during a view change. A replica that has started a view change may crash while its messages are in
 * flight. No committed operation may be lost (VR §8).
 */
export default scenario(
  "the majority keeps changing at random",
  {
    plan: "keep changing which two of three replicas are connected, and crash some during view changes.",
    points: 4,
    goals: ["recovery", "succession"],
    servers: 3,
    faults: ["disconnect", "hold", "crash", "restart", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const late: Hold[] = [];
    await oneAsksAndCrashes(context, late);
    for (let step = 0; step < STEPS; step++) {
      await cluster.rng.pick(EVENTS)(context, late);
    }
    for (const hold of late) cluster.release(hold);
    await healAndAgree(context, "set b");
    await anotherLeaderCommits(context);
  },
);

/** The possible events. An event's probability is proportional to the number of times it is listed. */
const EVENTS = [oneIsAway, oneIsAway, oneIsAway, oneMissesACommand, oneAsksAndCrashes, oneAsksAndCrashes] as const;

/** Disconnects one replica. The other two run until shortly after one of them becomes primary. */
async function oneIsAway(context: ScenarioContext, late: Hold[]): Promise<void> {
  const { cluster } = context;
  const { rng } = cluster;
  cluster.heal();
  const away = rng.pick(cluster.servers);
  cluster.disconnect(away);
  arriveLate(cluster, late);
  const leads = (): boolean => cluster.except(away).some((id) => cluster.server(id).isLeader);
  await cluster.reach("one of the other two becomes primary", leads, PATIENCE_MS);
  await command(context);
  await sleepBetween(cluster, 0, MOMENT_MS);
}

async function oneMissesACommand(context: ScenarioContext): Promise<void> {
  const { cluster } = context;
  cluster.heal();
  const backups = cluster.servers.filter((id) => id !== cluster.claimant());
  const missed = cluster.hold({ to: cluster.rng.pick(backups), part: "request" });
  await command(context);
  await cluster.sleep(MOMENT_MS);
  missed.drop();
}

/**
 * A backup stops hearing from the primary, starts a view change, and crashes. Its messages reach the third replica late
 * or never.
 */
async function oneAsksAndCrashes({ cluster }: ScenarioContext, late: Hold[]): Promise<void> {
  const primary = cluster.claimant();
  if (primary === undefined) return;
  cluster.heal();
  const asking = cluster.rng.pick(cluster.except(primary));
  const cut = cluster.hold({ from: primary, to: asking, part: "request" });
  const lost = cluster.hold({ from: asking, to: primary, part: "request" });
  const said = cluster.hold({ from: asking, to: cluster.except(primary, asking), part: "request" });
  arriveLate(cluster, late);
  const term = cluster.server(asking).term;
  await cluster.reach("a backup starts a view change", () => cluster.server(asking).term > term, PATIENCE_MS);
  cluster.crash(asking);
  await cluster.sleep(ARRIVAL_MS);
  for (const hold of [cut, lost]) hold.drop();
  said.close();
  late.push(said);
  await cluster.restart(asking);
}

/** With a probability of 70%, delivers the oldest held messages from a crashed replica. */
function arriveLate(cluster: Cluster, late: Hold[]): void {
  if (late.length > 0 && cluster.rng.chance(percent(70))) cluster.release(late.shift()!);
}

/** Submits a command to every replica that claims to be primary. */
async function command(context: ScenarioContext): Promise<void> {
  const { cluster } = context;
  for (const id of cluster.servers) {
    if (cluster.server(id).isLeader) await submit(context, id, "set c");
  }
}
