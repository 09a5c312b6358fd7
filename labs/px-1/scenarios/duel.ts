import { ELECTION_GRACE_MS, reliable, scenario, SETTLE_MS } from "raftlab/kit";

/** Rounds in which the servers that run for leader get in each other's way. */
const ROUNDS = 4;

/**
 * Several servers run for leader at once, and what they ask arrives in turns, so that each takes the others' promises away.
 * Once the network is quiet, one of them must win and stay leader (Paxos Made Simple §2.4).
 */
export default scenario(
  "a duel for the lead",
  { points: 4, shows: ["re-election", "agreement"], servers: 5, network: reliable, promises: ["hold", "disconnect"] },
  async ({ cluster, demands }) => {
    await demands.agree("before");
    const leader = await demands.leader();
    cluster.disconnect(leader);
    for (let round = 0; round < ROUNDS; round++) {
      const hold = cluster.hold({ part: "request" });
      const runners = (): number => new Set(hold.caught.map(({ from }) => from)).size;
      const wanted = cluster.dice.int(2, 3);
      await cluster.reach("several servers run for leader", () => runners() >= wanted, ELECTION_GRACE_MS);
      cluster.release(hold, (caught) => cluster.dice.shuffle(caught));
      await cluster.sleep(cluster.dice.int(0, 20));
    }
    await demands.agree("after the duel");
    cluster.heal();
    await demands.leader();
    await cluster.sleep(SETTLE_MS);
    await demands.agree("by all");
  },
);
