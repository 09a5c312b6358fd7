/** Tests view changes whose primaries are unreachable. */
import { goal, scenario } from "raftlab/kit";
import { anotherLeaderCommits, submit } from "../../shared/cluster-steps";
import { elections } from "../../shared/goals/history";

const skipsTwo = goal("the replicas skip two views in a row", (run) =>
  elections(run).some(({ term }, i, all) => i > 0 && term > all[i - 1].term + 2),
);

/**
 * The primary of view v is replica v mod n (VR §4). This test disconnects the primary together with the next one or two
 * in line. The others must skip them with successive view changes.
 */
export default scenario(
  "the next primaries are down, too",
  {
    plan: "cut off the primary together with the next one or two in line, and commit without them.",
    points: 6,
    goals: ["succession", skipsTwo],
    servers: 7,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (const others of [1, 2, 2]) {
      const primary = await demands.leader();
      await submit(context, primary, "set b");
      const away = Array.from({ length: others + 1 }, (_, i) => (primary + i) % cluster.size);
      cluster.disconnect(...away);
      await demands.agree("set c");
      cluster.reconnect(...away);
      await demands.agree("set d");
    }
    await anotherLeaderCommits(context);
  },
);
