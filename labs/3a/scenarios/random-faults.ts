import { scenario, swarm } from "raftlab/kit";
import { workload } from "../../shared/workload";

/**
 * Injects random faults while clients read and write one key. Each run picks the fault types and their rates. The
 * operations must be linearizable, no matter which server answered or whether it used its log (Raft §8).
 */
export default scenario(
  "random faults while clients work",
  {
    plan: "let five clients read and write one key during random faults and crashes.",
    points: 5,
    goals: ["failover"],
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
    ],
  },
  async (context) => {
    const work = { clerks: 5, operations: 24, keys: 1, thinkMs: 300, getPpm: 650_000, putPpm: 250_000 };
    await workload(context, work, async () => {
      await swarm(context.cluster, { steps: 16, commands: false, crashes: true });
      context.cluster.heal();
    });
  },
);
