import { scenario } from "raftlab/kit";
import { allServersCount, incrementsUnderFaults, RANDOM_FAULTS } from "../../shared/counter/steps";

/**
 * Injects random faults while clients increment the counter and send submits to any server that claims to be leader.
 */
export default scenario(
  "random faults while clients increment",
  {
    plan: "let four clients increment the counter during random faults and crashes.",
    points: 10,
    goals: ["service"],
    servers: 3,
    faults: RANDOM_FAULTS,
  },
  async (context) => {
    const clerks = await context.clients.several(4);
    await incrementsUnderFaults(context, clerks);
    await allServersCount(context, clerks[0]);
  },
);
