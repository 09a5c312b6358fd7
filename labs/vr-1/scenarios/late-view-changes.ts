import { reliable, scenario } from "raftlab/kit";
import { anotherLeaderCommits } from "../../shared/change-of-leader";

/** Time for a backup to start a view change on its own. */
const ASKED_WITHIN_MS = 5_000;

/**
 * Holds the view change messages of two backups, while the cluster continues in the old view and in later ones. Then delivers
 * them all, including one with an outdated log. They must not count toward a current view change (VR §4.2, §8.1).
 */
export default scenario(
  "messages from an old view change",
  {
    points: 5,
    goals: ["succession"],
    servers: 5,
    network: reliable,
    promises: ["disconnect", "hold", "cut"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    for (let round = 0; round < 3; round++) {
      await demands.agree("set a");
      const primary = await demands.leader();
      const some = cluster.dice.sample(cluster.except(primary), 2);
      cluster.cut(primary, some[0]);
      cluster.cut(primary, some[1]);
      const said = cluster.hold({ from: some, part: "request" });
      await cluster.reach(
        "two backups' view change messages are held",
        () => new Set(said.caught.map(({ from }) => from)).size === some.length,
        ASKED_WITHIN_MS,
      );
      said.close();
      cluster.heal();
      const command = cluster.command("set b");
      const index = await demands.agree("set b", { command });
      if (cluster.dice.chance(500_000)) await anotherLeaderCommits(stage);
      cluster.release(said, (caught) => cluster.dice.shuffle(caught));
      await demands.agree("set c");
      demands.holds(index, command);
    }
    await anotherLeaderCommits(stage);
  },
);
