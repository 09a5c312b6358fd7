import { scenario } from "raftlab/kit";
import { anotherLeaderCommits, killAll, submit } from "../../shared/cluster-steps";

/**
 * `kill()` stops a server. One second later, it must no longer send requests, save or apply
 * (docs/students/interface.md#crash-restart-pause-kill).
 */
export default scenario(
  "killed servers are silent",
  {
    plan: "commit commands, call kill() on every server, and watch for any further activity.",
    points: 2,
    goals: ["succession"],
    servers: 3,
    faults: ["disconnect", "kill"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await anotherLeaderCommits(context);
    await demands.agree("set a");
    const leader = await demands.leader();
    await submit(context, leader, "set b");
    await killAll(cluster);
  },
);
