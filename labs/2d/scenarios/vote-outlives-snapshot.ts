import { reliable, SAVED_MS, scenario } from "raftlab/kit";
import { SNAPSHOT_EVERY, twoSnapshots } from "../../shared/compaction";
import { Duel } from "../../shared/duel";

/** How long the new leader may take to bring its voter up to date, ms: a few heartbeats. */
const TOLD_WITHIN_MS = 500;

/**
 * A server votes, and then has a new snapshot: its own, after which it crashes, or its leader's. After that it is asked by
 * another candidate of the same term. What is saved with the snapshot holds its vote, too (Raft §5.2, §7). The schedule is
 * steered.
 */
export default scenario(
  "one vote per term, with a snapshot in between",
  {
    points: 4,
    shows: ["recovery"],
    servers: 3,
    network: reliable,
    snapshotEvery: SNAPSHOT_EVERY,
    promises: ["disconnect", "hold", "pause", "crash", "restart", "snapshot", "cut", "lose"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    for (const whose of ["its own", "its leader's"]) {
      await demands.agree("before");
      const leader = await demands.leader();
      const voter = whose === "its own" ? leader : cluster.dice.pick(cluster.except(leader));
      if (voter !== leader) {
        cluster.disconnect(voter);
        await twoSnapshots(stage);
        // Both others are to be candidates.
        cluster.crash(leader);
        await cluster.restart(leader);
      }
      cluster.reconnect(voter);
      const duel = await Duel.begin(cluster, voter);
      const { first, second } = duel;
      await duel.ask(first, voter);
      if (await duel.win()) {
        const { restored } = cluster.server(voter);
        cluster.cut(first, second);
        cluster.reconnect(first);
        await cluster.reach(
          "the winner brings the voter up to date",
          () => cluster.server(voter).applied > restored,
          TOLD_WITHIN_MS,
        );
        cluster.disconnect(first);
        if (voter === leader) {
          await cluster.snapshot(voter);
          await cluster.sleep(SAVED_MS);
          cluster.crash(voter);
          await cluster.restart(voter);
        }
        await duel.tryAgain(voter);
      }
      await duel.end();
      await demands.agree("after the duel");
    }
  },
);
