import { scenario } from "raftlab/kit";
import { keepsOthersOut, lockUsers } from "../../shared/lock/steps";

/** Locks don't expire. A client that waits for 15 seconds must neither give up nor steal the lock. */
export default scenario(
  "a client holds the lock for a long time",
  {
    plan: "let one client hold the lock for 15 s while another waits for it.",
    points: 8,
    goals: ["service"],
    servers: 1,
  },
  async (context) => {
    await keepsOthersOut(context, await lockUsers(context, 2), 15_000);
  },
);
