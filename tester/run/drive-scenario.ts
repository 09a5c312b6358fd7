/** Runs a cluster and a scenario's script concurrently. */
import type { Scenario } from "../course/scenario";
import { Clients } from "../engine/cluster/clients";
import type { ClusterEngine } from "../engine/cluster/cluster";
import { Demands } from "../engine/cluster/demands";
import { Groups } from "../engine/cluster/groups";
import type { EventData } from "../engine/trace/event";
import { blameProgram } from "./scenario-error";

/** The limit on a run's virtual time. A scenario that takes longer is considered endless. */
const RUN_LIMIT_MS = 3_600_000;

/** Runs the cluster and the scenario until the scenario finishes or throws, or a law is violated. */
export async function driveScenario(
  cluster: ClusterEngine,
  scenario: Scenario,
  record: (event: EventData) => void,
  hasViolation: () => boolean,
): Promise<void> {
  let scenarioError: unknown;
  cluster.sim.at(RUN_LIMIT_MS * 1_000, () => {
    // Each demand for progress has a deadline, but a program that barely meets every deadline can take more than an
    // hour in total. So blame the program, unless the scenario's own sleeps took up at least half of the time.
    if (cluster.sleptMs < RUN_LIMIT_MS / 2)
      return cluster.unmet("end", [], "the test to finish within an hour", "it is still running");
    onScenarioError(new Error(`scenario ${scenario.lab}/${scenario.name} doesn't end within an hour of virtual time`));
  });
  const demands = new Demands(cluster);
  const context = { cluster, demands, clients: new Clients(cluster, demands), groups: new Groups(cluster) };
  const playing = cluster.bootAll().then(() => scenario.body(context));
  const end = (): void => {
    record({ kind: "end" });
    cluster.stop();
  };
  const onScenarioError = (error: unknown): void => {
    if (blameProgram(cluster, scenario, error)) return end();
    scenarioError = error;
    cluster.stop();
  };
  playing.then(end, (error: unknown) => {
    // After an unmet demand, the scenario may throw because something, such as a leader, is missing. That isn't an
    // error.
    if (hasViolation()) cluster.stop();
    else onScenarioError(error);
  });
  await cluster.sim.run();
  if (scenarioError !== undefined) throw scenarioError;
}
