import { everyoneRestarts, SAVED_MS, scenario } from "raftlab/kit";
import { reboot } from "../../shared/cluster-steps";
import { SNAPSHOT_EVERY, upToASnapshot } from "../../shared/compaction";
import { Duel } from "../../shared/duel";
import { voteBeforeInstalledSnapshot, voteBeforeOwnSnapshot } from "../../shared/goals/second-vote";

/** Time for the new leader to bring its voter up to date: a few heartbeats. */
const ANNOUNCED_WITHIN_MS = 1_000;

/**
 * A server votes, and then either takes a snapshot and crashes, or installs its leader's snapshot. Then another
 * candidate from the same term asks for its vote. The state that is saved with a snapshot must include the vote (Raft
 * §5.2, §7).
 */
export default scenario(
  "one vote per term, with a snapshot in between",
  {
    plan: "let a voter restart from a snapshot or install one, before a second candidate of that term asks it.",
    points: 4,
    goals: ["recovery", voteBeforeOwnSnapshot, voteBeforeInstalledSnapshot],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "hold", "pause", "crash", "restart", "snapshot", "cut", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const whose of ["its own", "its leader's"]) {
      await demands.agree("set a");
      const leader = await demands.leader();
      const voter = whose === "its own" ? leader : cluster.rng.pick(cluster.except(leader));
      if (voter !== leader) {
        cluster.crash(voter);
        await upToASnapshot(context, SNAPSHOT_EVERY);
      }
      const duel = await Duel.begin(cluster, voter);
      const { first, second } = duel;
      await duel.ask(first, voter);
      if (await duel.win()) {
        const { restored } = cluster.server(voter);
        cluster.cut(first, second);
        cluster.reconnect(first);
        await cluster.reach(
          "the winner brings the voter up to date",
          () => cluster.server(voter)[voter === leader ? "applied" : "restored"] > restored,
          ANNOUNCED_WITHIN_MS,
        );
        cluster.disconnect(first);
        if (voter === leader) {
          await cluster.snapshot(voter);
          await cluster.sleep(SAVED_MS);
          await reboot(cluster, voter);
        }
        await duel.tryAgain(voter);
      }
      await duel.end();
      await demands.agree("set b");
    }
    await everyoneRestarts(context);
  },
);
