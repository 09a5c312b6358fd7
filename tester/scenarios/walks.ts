/** The stories of `raftlab search`: random walks with all that a lab part's tests may do. They are in no list of tests. */
import type { Clerk } from "../cluster/clerk";
import { walk } from "../faults/walk";
import { reliable } from "../net/profile";
import type { LabPart, Search } from "./lab-part";
import { scenario, type ScenarioContext, type ScenarioDefinition } from "./scenario";

/** Their names, which end in the number of servers. Three servers find most for their cost, so a search draws them more often. */
export const WALKS: readonly string[] = ["walk-3", "walk-3", "walk-3", "walk-3", "walk-4", "walk-5"];

const STEPS = 60;
const CLERKS = 4;

/** The walk of that name in a lab part, if it has one. */
export function walkIn({ role, search, scenarios }: LabPart, name: string): ScenarioDefinition | undefined {
  const servers = WALKS.includes(name) ? Number(name.at(-1)) : undefined;
  const body = role === "kv" ? withClients : search && ((stage: ScenarioContext) => withCommands(stage, search));
  if (servers === undefined || body === undefined) return undefined;
  const setting = (field: "snapshotEvery" | "snapshotBytes" | "maxRaftState"): number | undefined =>
    Object.values(scenarios).find((test) => test[field] !== undefined)?.[field];
  return scenario(
    `a random walk of ${servers} servers`,
    {
      ...{ points: 0, shows: ["election"], servers, network: reliable, maxRaftState: setting("maxRaftState") },
      ...{ snapshotEvery: setting("snapshotEvery"), snapshotBytes: setting("snapshotBytes") },
    },
    body,
  );
}

async function withCommands({ cluster, demands }: ScenarioContext, { mayStart, mayCrash }: Search): Promise<void> {
  const { dice, servers } = cluster;
  const startPpm = mayStart ? dice.pick([250_000, 500_000, 900_000]) : 0;
  const snapshotPpm = dice.pick([0, 100_000, 400_000]);
  const work = async (): Promise<void> => {
    for (const id of servers) {
      if (dice.chance(snapshotPpm)) await cluster.snapshot(id);
      if (!cluster.server(id).isLeader || !dice.chance(startPpm)) continue;
      for (let i = dice.pick([1, 1, 1, 2, 4]); i > 0; i--) await cluster.start(id, cluster.command("random"));
    }
  };
  await walk(cluster, { steps: STEPS, mayCrash, work });
  if (!mayStart) return void (await demands.leader());
  await demands.agree("by a majority");
  cluster.heal();
  await demands.agree("by all");
}

/** All clients use one key, so each read is a witness of all writes before it. */
async function withClients({ cluster, clients }: ScenarioContext): Promise<void> {
  const { dice } = cluster;
  const clerks = await clients.several(CLERKS);
  const operate = (clerk: Clerk): Promise<unknown> =>
    dice.chance(500_000) ? clerk.get("x") : clerk.append("x", `(${cluster.command("w")})`);
  const work = (): void => {
    for (const clerk of clerks) if (clerk.open === undefined && dice.chance(500_000)) void operate(clerk);
  };
  await walk(cluster, { steps: STEPS / 2, mayCrash: true, work });
  await clients.answered();
  await clients.get(clerks[0], "x");
}
