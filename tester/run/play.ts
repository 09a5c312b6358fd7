/** Lets a cluster and a scenario's story run side by side. */
import type { Scenario } from "../course/scenario";
import { Clients } from "../engine/cluster/clients";
import type { ClusterEngine } from "../engine/cluster/cluster";
import { Demands } from "../engine/cluster/demands";
import { Groups } from "../engine/cluster/groups";
import type { Happening } from "../engine/trace/event";
import { excuses } from "./stumble";

/** No scenario is longer, in virtual time: one that is doesn't end. */
const RUN_LIMIT_MS = 3_600_000;

/** Runs cluster and scenario side by side until the scenario ends, a law is broken or the scenario fails. */
export async function play(
  cluster: ClusterEngine,
  scenario: Scenario,
  record: (happening: Happening) => void,
  isBroken: () => boolean,
): Promise<void> {
  let failure: unknown;
  cluster.sim.at(RUN_LIMIT_MS * 1_000, () => {
    // Where edits have left nothing to wait for, no event comes before this one.
    if (cluster.edits.changesScenario) return end();
    // Each demand has a limit, and a program that nearly takes it every time comes to more than an hour in the end.
    if (cluster.sleptMs < RUN_LIMIT_MS / 2) return cluster.unmet("end", [], "an end within an hour", "none");
    stumble(new Error(`scenario ${scenario.lab}/${scenario.name} doesn't end within an hour of virtual time`));
  });
  const demands = new Demands(cluster);
  const stage = { cluster, demands, clients: new Clients(cluster, demands), groups: new Groups(cluster) };
  const story = cluster.bootAll().then(() => scenario.body(stage));
  const end = (): void => {
    record({ kind: "end" });
    cluster.stop();
  };
  const stumble = (error: unknown): void => {
    if (excuses(cluster, error)) return end();
    failure = error;
    cluster.stop();
  };
  story.then(end, (error: unknown) => {
    // A story of which edits have taken pieces out ends where it finds no sense in what is left.
    if (cluster.edits.changesScenario) return end();
    // After a demand that wasn't met, say for a leader, a story stumbles over what isn't there: that is no error.
    if (isBroken()) cluster.stop();
    else stumble(error);
  });
  await cluster.sim.run();
  if (failure !== undefined) throw failure;
}
