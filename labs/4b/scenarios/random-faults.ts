import { scenario, swarm } from "raftlab/kit";
import { trafficThenFailover } from "../../shared/replicated/index";

/** Injects random faults while clerks read and write. Each run picks the fault types and their rates. */
export default scenario(
  "random faults while clerks work",
  {
    plan: "let four clerks race for one key during random faults and crashes.",
    points: 7,
    goals: ["failover"],
    servers: 3,
    faults: [
      "partition",
      "hold",
      "echo",
      "lose",
      "duplicate",
      "delay",
      "crash",
      "crash within",
      "restart",
      "disconnect",
      "cut",
    ],
  },
  (context) =>
    trafficThenFailover(context, { clerks: 4, rounds: 10, keys: 1, thinkMs: 600 }, async (cluster) => {
      await swarm(cluster, { steps: 14, commands: false, crashes: true });
      cluster.heal();
    }),
);
