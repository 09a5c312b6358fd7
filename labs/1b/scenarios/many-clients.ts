import { scenario } from "raftlab/kit";
import { takeTurns } from "../../shared/lock/steps";

/** Each of ten clients must get the lock twice. Corresponds to MIT's TestManyClientsReliable. */
export default scenario(
  "ten clients take turns",
  {
    plan: "let ten clients compete for the lock until each has held it twice.",
    points: 10,
    goals: ["service"],
    servers: 1,
    classic: true,
  },
  async (context) => {
    await takeTurns(context, 10, 2);
  },
);
