import { scenario, SETTLE_MS } from "raftlab/kit";
import { anotherLeaderCommits, makeCommands } from "../../shared/cluster-steps";

/** A leader gets several commands at once, and must commit all of them (Raft §5.3). */
export default scenario(
  "concurrent start()s",
  {
    summary: "The test's plan: give the leader six commands at once, and then commit another under a new leader.",
    points: 3,
    goals: ["succession"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const leader = await demands.calm(SETTLE_MS);
    const commands = makeCommands(cluster, "set b", 6);
    const answers = await Promise.all(commands.map((command) => demands.tryAt(leader, command)));
    await demands.applied(Math.max(...answers.map((answer) => answer?.index ?? 0)));
    for (const [i, answer] of answers.entries()) {
      // The next leader may drop the commands of a leader that stepped down.
      if (answer?.term === cluster.server(leader).term) demands.holds(answer.index, commands[i]);
    }
    await anotherLeaderCommits(context);
  },
);
