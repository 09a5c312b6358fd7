import { scenario } from "raftlab/kit";
import { anotherLeaderCommits } from "../../shared/cluster-steps";

/**
 * Every server applies the commands in the order of submission, at indices 1, 2 and 3. The next leader has them too
 * (Raft §5.3).
 */
export default scenario(
  "basic agreement",
  {
    plan: "commit three commands one by one, and then another under a new leader.",
    points: 2,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { demands } = context;
    for (let index = 1; index <= 3; index++) {
      await demands.notCommitted(index, 0);
      demands.at(index, await demands.agree("set a"));
    }
    await anotherLeaderCommits(context);
  },
);
