import { scenario, swarm } from "raftlab/kit";
import { sleepBetween } from "../../shared/cluster-steps";
import { allServersCount, submitAt } from "../../shared/counter/steps";

/**
 * Injects random faults while clients increment the counter and send submits to any server that claims to be leader.
 */
export default scenario(
  "random faults while clients increment",
  {
    summary: "The test's plan: let four clients increment the counter during random faults and crashes.",
    points: 10,
    goals: ["service"],
    servers: 3,
    faults: [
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
    ],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerks = await clients.several(4);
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
    await clients.answered();
    await allServersCount(context, clerks[0]);
  },
);
