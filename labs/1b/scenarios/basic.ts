import { scenario } from "raftlab/kit";
import { keepsOthersOut, lockUsers } from "../../shared/lock/steps";

/** Two clients acquire the lock, and each must wait for the other once. Corresponds to MIT's TestReliableBasic. */
export default scenario(
  "a second client waits",
  {
    plan: "let each of two clients ask for the lock while the other holds it.",
    points: 8,
    goals: ["service"],
    servers: 1,
    classic: true,
  },
  async (context) => {
    const [first, second] = await lockUsers(context, 2);
    await keepsOthersOut(context, [first, second]);
    await keepsOthersOut(context, [second, first]);
  },
);
