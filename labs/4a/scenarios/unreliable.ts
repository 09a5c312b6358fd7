import { scenario, unreliable } from "raftlab/kit";
import { allServersCount } from "../../shared/counter/steps";

/** Three clients increment while messages are lost. */
export default scenario(
  "increments on an unreliable network",
  {
    plan: "let three clients increment the counter while the network loses messages.",
    points: 8,
    goals: ["service"],
    servers: 3,
    network: unreliable,
    faults: ["lose", "delay"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const clerks = await clients.several(3);
    for (let round = 0; round < 6; round++) {
      for (const clerk of clerks) void clerk.ask("increment", cluster.command("add"));
      await clients.answered();
    }
    await allServersCount(context, clerks[0]);
  },
);
