import { ELECTION_GRACE_MS, reliable, scenario } from "raftlab/kit";
import { anotherLeads } from "../../shared/change-of-leader";

/**
 * Requests for votes are held until several candidates have asked in the same term, and then arrive in a burst,
 * in a drawn order: nobody votes twice (Raft §5.2).
 */
export default scenario(
  "duelling candidates",
  { points: 5, shows: ["re-election"], servers: 5, network: reliable, promises: ["disconnect", "hold"] },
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
