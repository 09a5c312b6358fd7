/** The steps of the tests that change the voters at random. */
import { goal, isVoterChange, percent, swarm, type NodeId, type ScenarioContext } from "raftlab/kit";
import { splitOff, submit } from "../cluster-steps";
import { offer, readyLeader, toggle, toggled, type Accepted } from "./changes";
import { twoVotersGoOn } from "./probes";
import { regroup } from "./regroup";

const ROUNDS = 4;
const FAULTS_A_ROUND = 6;

export const changeIsLost = goal("a leader accepts a change that is never committed", (run) => {
  const applied = new Set(run.all("apply").map(({ command }) => idOf(command)));
  return run.all("started").some(({ server, n, isLeader }) => {
    return isLeader && !applied.has(idOf(run.between("start", server, 0, n).at(-1)!.command));
  });
});

function idOf(json: string): string | number | undefined {
  const command: unknown = JSON.parse(json);
  return isVoterChange(command) ? command.id : undefined;
}

/** Changes the voters during random faults. After each round, all servers are healthy and must agree. */
export async function randomChanges(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set a");
  for (let round = 0; round < ROUNDS; round++) {
    let isOver = false;
    const faults = swarm(cluster, { steps: FAULTS_A_ROUND, commands: true, crashes: true });
    await Promise.all([faults.then(() => (isOver = true)), offerUntil(context, () => isOver)]);
    cluster.heal();
    await regroup(context);
    await demands.agree("set b");
  }
  await twoVotersGoOn(context);
}

/** After a walk, the healthy cluster must still make a change, whatever became of the earlier ones. */
export async function walkAndChange(
  context: ScenarioContext,
  walk: (servers: readonly NodeId[]) => Promise<void>,
): Promise<void> {
  const { cluster } = context;
  await walk(cluster.servers);
  await regroup(context);
  await readyLeader(context);
  const choices = cluster.voters.length > 1 ? cluster.servers : cluster.except(...cluster.voters);
  if (choices.length > 0) await toggle(context, cluster.rng.pick(choices));
}

/** Offers changes to every server that claims to lead, whether or not it may accept them. */
async function offerUntil(context: ScenarioContext, isOver: () => boolean): Promise<void> {
  const { cluster } = context;
  const { rng } = cluster;
  const latest = new Map<NodeId, Accepted>();
  while (!isOver()) {
    for (const leader of cluster.servers.filter((id) => cluster.server(id).isLeader)) {
      const own = latest.get(leader);
      const base = own?.term === cluster.server(leader).term ? own.change.voters : cluster.voters;
      // Prefer additions in a small cluster, because almost any fault stops it.
      const grows = base.length < 4 && rng.chance(percent(50));
      const voters = toggled(base, rng.pick(grows ? cluster.except(...base) : cluster.servers));
      const accepted = voters.length > 0 ? await offer(context, leader, voters) : undefined;
      if (accepted === undefined) await submit(context, leader, "set c");
      else latest.set(leader, accepted);
      // Another leader may then begin a competing change.
      if (accepted && rng.chance(percent(35)))
        splitOff(cluster, leader, ...rng.sample(cluster.except(leader), rng.int(0, 1)));
    }
    await cluster.waitUpTo(rng.int(1, rng.pick([5, 400])), isOver);
  }
}
