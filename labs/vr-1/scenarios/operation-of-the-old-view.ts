import { reliable, scenario, type ScenarioContext } from "raftlab/kit";
import { anotherLeaderCommits } from "../../shared/change-of-leader";

/** Time for a backup that gets no messages to start a view change. */
const ASKED_WITHIN_MS = 5_000;

/** Time for a reply to arrive. */
const ANSWERED_MS = 5;

/** Time for a primary that batches operations to send them. */
const LOST_FOR_MS = 20;

/** The approximate duration of a view change on healthy links. */
const CHANGE_MS = 6;

/**
 * The primary's operations reach the backups during a view change (VR §8.1). A backup that has sent its log for the new view must
 * not acknowledge them, or the old primary would consider them committed.
 */
export default scenario(
  "an operation arrives in the middle of a view change",
  { points: 4, goals: ["succession"], servers: 3, network: reliable, promises: ["hold", "disconnect", "lose"] },
  async (stage) => {
    const { cluster, demands } = stage;
    for (let round = 0; round < 4; round++) {
      await demands.agree("set a");
      const primary = await demands.leader();
      const backups = cluster.except(primary);
      const late = cluster.hold({ from: primary, to: backups, part: "request" });
      await demands.tryAt(primary, cluster.command("set b"));
      // The old primary doesn't learn that its view has ended.
      const unheard = cluster.hold({ from: backups, to: primary, part: "request" });
      const asked = cluster.capture({ from: backups, part: "request" });
      await cluster.reach("a backup starts a view change", () => asked.seen.length > 0, ASKED_WITHIN_MS);
      await cluster.sleep(cluster.dice.int(0, CHANGE_MS));
      cluster.release(late);
      await cluster.sleep(ANSWERED_MS);
      cluster.release(unheard);
      await demands.agree("set c");
    }
    await operationIsLost(stage);
    await anotherLeaderCommits(stage);
  },
);

/** An operation's message is lost, and nothing else is submitted. The primary must resend the operation, unless its view ends. */
async function operationIsLost({ cluster, demands }: ScenarioContext): Promise<void> {
  const primary = await demands.leader();
  const lost = cluster.hold({ from: primary, part: "request" });
  const taken = await demands.tryAt(primary, cluster.command("set d"));
  await cluster.sleep(LOST_FOR_MS);
  lost.drop();
  await demands.appliedWhileLeading(primary, taken);
}
