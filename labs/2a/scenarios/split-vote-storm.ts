import { ELECTION_GRACE_MS, reliable, scenario } from "raftlab/kit";
import { anotherLeads } from "../../shared/change-of-leader";

/** So long they may be apart, ms. Once it is much longer: whoever has lost many elections tries again as soon as before. */
const APART_MS = [300, 1_500] as const;
const LONG_APART_MS = 20_000;

/**
 * Every server becomes a candidate alone, with terms close to each other, and then all hear each other at once:
 * votes split, and one leader a term is elected all the same (Raft §5.2).
 */
export default scenario(
  "split votes",
  {
    points: 5,
    shows: ["re-election"],
    servers: 5,
    network: reliable,
    promises: ["disconnect", "partition"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const long = cluster.dice.int(0, 3);
    for (let round = 0; round < 4; round++) {
      cluster.partition(...cluster.servers.map((server) => [server]));
      await cluster.sleep(round === long ? LONG_APART_MS : cluster.dice.int(...APART_MS));
      cluster.heal();
      await demands.leader();
    }
    await anotherLeads(stage);
    await demands.calm(ELECTION_GRACE_MS);
  },
);
