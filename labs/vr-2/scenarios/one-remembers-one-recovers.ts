import { ELECTION_GRACE_MS, LEADER_WITHIN_MS, reliable, scenario } from "raftlab/kit";

/** A replica that boots has asked the others for what it forgot, and has heard them, ms. */
const ASKED_MS = 10;

/**
 * Two of three have an operation, and one of them crashes. It comes back without its log, and meets the third, which never
 * had it (VR §4.3): the two are a majority, and must not act as one. Whoever recovers takes no part. In one round it
 * hears the one that remembers, too, for a moment, while the third is in the middle of a view change.
 */
export default scenario(
  "a majority that has forgotten",
  {
    points: 8,
    shows: ["recovery"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "cut", "crash", "restart"],
  },
  async ({ cluster, demands }) => {
    for (const hearsBoth of cluster.dice.shuffle([true, false])) {
      await demands.agree("before");
      const before = await demands.leader();
      // The primary goes on believing that it is one. The next one asks for a view of its own.
      const absent = hearsBoth ? (before + 1) % cluster.size : before;
      cluster.disconnect(absent);
      const command = cluster.command("by two of three");
      const index = await demands.agree("by two of three", { command });
      const primary = await demands.leader();
      const [holder] = cluster.except(primary, absent);
      const isAsking = (): boolean => cluster.server(absent).term > cluster.server(primary).term;
      if (hearsBoth) await cluster.reach("the absent replica asks for a later view", isAsking, LEADER_WITHIN_MS);

      if (hearsBoth) {
        cluster.cut(primary, absent);
        cluster.cut(absent, primary);
      } else {
        cluster.disconnect(primary);
      }
      cluster.crash(holder);
      cluster.reconnect(absent);
      const back = cluster.restart(holder);
      await cluster.sleep(ASKED_MS);
      if (hearsBoth) cluster.disconnect(primary);
      await back;
      await demands.tryAt(absent, cluster.command("without the one that remembers"));
      // It may have learned all that it forgot.
      if (cluster.remembers(holder)) await cluster.sleep(ELECTION_GRACE_MS);
      else await demands.noLeader([holder, absent], ELECTION_GRACE_MS);

      cluster.heal();
      await demands.agree("with the one that remembers");
      demands.holds(index, command);
    }
  },
);
