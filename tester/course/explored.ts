import { counted } from "../base/text/counted";
import { reliable } from "../engine/net/profile";
import type { SearchAbilities } from "./lab-part";
import { scenario, type ScenarioDefinition } from "./scenario";

/** The scenario's name in a token, with its number of servers: `explored-3`. */
const NAME = /^explored-([1-7])$/;

/**
 * The time before the scenario requires progress. It is long enough for elections, and for the search to disturb them.
 */
const ACTIVE_MS = 800;

/** The time between two commands. It is shorter than a heartbeat interval, so that a command is always in flight. */
const COMMAND_EVERY_MS = 90;

/** The length of the final period, in which no unnecessary election may occur. It spans several heartbeats. */
const CALM_MS = 300;

/** All servers boot together, so that the search needs only a few edits to get two candidates at once. */
const BOOT_WITHIN_MS = 0;

/**
 * Returns the scenario whose schedules `raftlab explore` enumerates. Servers boot on a reliable network, and the leader
 * gets a command at regular intervals. The scenario has no faults of its own: the search adds them as edits. At the
 * end, a healthy majority must agree and hold no more elections. No lab lists this scenario, so it is found only by
 * name.
 */
export function findExploreScenario(name: string, { mayStart }: SearchAbilities): ScenarioDefinition | undefined {
  const size = NAME.exec(name)?.[1];
  if (size === undefined) return undefined;
  const data = {
    points: 0,
    shows: ["election" as const],
    servers: Number(size),
    network: reliable,
    bootWithinMs: BOOT_WITHIN_MS,
  };
  return scenario(`every schedule of ${counted(Number(size), "server")}`, data, async ({ cluster, demands }) => {
    const endsAtMs = cluster.nowMs + ACTIVE_MS;
    while (cluster.nowMs < endsAtMs) {
      const leads = (): boolean => cluster.claimant() !== undefined;
      if (!(await cluster.reach("a server leads", leads, endsAtMs - cluster.nowMs))) break;
      if (mayStart) await demands.tryAt(cluster.claimant()!, cluster.command("set step"));
      await cluster.sleep(COMMAND_EVERY_MS);
    }
    // An edit may have crashed a server at the very end. Wait for its automatic restart.
    await cluster.waitUpTo(1_000, () => cluster.servers.every((id) => cluster.server(id).isUp));
    if (mayStart) await demands.agree("set result");
    await demands.calm(CALM_MS);
  });
}
