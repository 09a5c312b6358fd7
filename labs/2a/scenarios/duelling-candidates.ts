import { ELECTION_GRACE_MS, reliable, scenario } from "raftlab/kit";
import { anotherLeads } from "../../shared/change-of-leader";

/**
 * Holds vote requests until several candidates are running in the same term, and then delivers them all at once, in random order.
 * No server may vote twice (Raft §5.2).
 */
export default scenario(
  "dueling candidates",
  { points: 5, goals: ["re-election"], servers: 5, network: reliable, promises: ["disconnect", "hold"] },
  async (stage) => {
    const { cluster, demands } = stage;
    for (let round = 0; round < 4; round++) {
      const hold = cluster.hold({ part: "request" });
      await cluster.reach(
        "several candidates' requests are held",
        () => new Set(hold.caught.map(({ from }) => from)).size >= cluster.dice.int(2, 5),
        2_000,
      );
      cluster.release(hold, (caught) => cluster.dice.shuffle(caught));
      await cluster.sleep(cluster.dice.int(0, 20));
    }
    await anotherLeads(stage);
    await demands.calm(ELECTION_GRACE_MS);
  },
);
