/** The stories of `raftlab search`: random walks with all that a lab part's tests may do. They are in no list of tests. */
import type { Clerk } from "../engine/cluster/clerk";
import type { Started } from "../engine/cluster/host";
import { walk } from "../engine/faults/walk";
import { HEARTBEAT_MS } from "../engine/faults/walk-moves";
import { reliable } from "../engine/net/profile";
import type { NodeId } from "../engine/trace/event";
import type { LabPart, Search } from "./lab-part";
import { scenario, type ScenarioContext, type ScenarioDefinition } from "./scenario";
import type { Walk } from "./service";

/** Their names, which end in the number of servers. Three servers find most for their cost, so a search draws them more often. */
export const WALKS: readonly string[] = ["walk-3", "walk-3", "walk-3", "walk-3", "walk-4", "walk-5"];

/** Now and then a command is too large to share a message with others. */
const LARGE = { ppm: 10_000, bytes: 5_000 };

const EPISODES = 12;
const CLERKS = 4;

/** The walk of that name in a lab part, if it has one. */
export function walkIn({ service, search, scenarios }: LabPart, name: string): ScenarioDefinition | undefined {
  const servers = WALKS.includes(name) ? Number(name.at(-1)) : undefined;
  const asked = service?.walk;
  const body =
    service === undefined
      ? search && ((stage: ScenarioContext) => withCommands(stage, search))
      : asked && ((stage: ScenarioContext) => withClients(stage, asked));
  if (servers === undefined || body === undefined) return undefined;
  const setting = (field: "snapshotEvery" | "snapshotBytes" | "maxRaftState"): number | undefined =>
    Object.values(scenarios).find((test) => test[field] !== undefined)?.[field];
  return scenario(
    `a random walk of ${servers} servers`,
    {
      points: 0,
      shows: ["election"],
      servers,
      network: reliable,
      maxRaftState: setting("maxRaftState"),
      snapshotEvery: setting("snapshotEvery"),
      snapshotBytes: setting("snapshotBytes"),
    },
    body,
  );
}

async function withCommands({ cluster, demands }: ScenarioContext, { mayStart, mayCrash }: Search): Promise<void> {
  const { dice, servers } = cluster;
  const snapshotPpm = dice.pick([0, 100_000, 400_000]);
  const lastTaken = new Map<NodeId, Started | undefined>();
  const work = async (): Promise<void> => {
    for (const id of servers) {
      if (dice.chance(snapshotPpm)) await cluster.snapshot(id);
      if (!mayStart || !cluster.server(id).isLeader) continue;
      for (let i = dice.pick([0, 1, 1, 1, 3]); i > 0; i--) {
        const command = cluster.command("random", dice.chance(LARGE.ppm) ? LARGE.bytes : 0);
        lastTaken.set(id, await demands.tryAt(id, command));
      }
    }
  };
  const demand = async (): Promise<unknown> => {
    const leader = await demands.leader();
    if (!mayStart) return cluster.sleep(HEARTBEAT_MS);
    // A new command would make up for what was lost.
    if (dice.chance(500_000)) await demands.appliedWhileLeading(leader, lastTaken.get(leader));
    return demands.agree("after the faults");
  };
  await walk(cluster, { episodes: EPISODES, mayCrash, work, demand });
}

/** Half of the clerks only read. */
async function withClients({ cluster, clients }: ScenarioContext, asked: Walk): Promise<void> {
  const { dice } = cluster;
  const clerks = await clients.several(CLERKS);
  const operate = (clerk: Clerk, i: number): Promise<unknown> =>
    clerk.ask(...(i % 2 === 0 ? asked.read : asked.write(cluster.command("w"))));
  const work = (): void => {
    for (const [i, clerk] of clerks.entries())
      if (clerk.open === undefined && dice.chance(400_000)) void operate(clerk, i);
  };
  const demand = async (): Promise<void> => {
    await clients.answered();
    await clients.ask(dice.pick(clerks), ...asked.read);
  };
  await walk(cluster, { episodes: EPISODES / 2, mayCrash: true, work, demand });
}
