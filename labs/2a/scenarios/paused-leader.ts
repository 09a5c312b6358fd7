import { elect, ELECTION_GRACE_MS, LEADER_WITHIN_MS, reliable, scenario, SETTLE_MS } from "raftlab/kit";

/**
 * A leader is paused for longer than an election takes. When it resumes, it finds a newer term (Raft §5.1). Its last heartbeats
 * are delayed until the others are electing a successor, and are delivered again once the old leader is re-elected.
 */
export default scenario(
  "a paused leader comes back",
  {
    points: 4,
    goals: ["re-election"],
    servers: 3,
    network: reliable,
    promises: ["pause", "hold", "echo", "duplicate"],
  },
  async ({ cluster, demands }) => {
    for (let round = 0; round < 2; round++) {
      const leader = await demands.calm(SETTLE_MS);
      const { term } = cluster.server(leader);
      const others = cluster.except(leader);
      const late = cluster.hold({ from: leader, part: "request" });
      await cluster.reach("the last heartbeats are held", () => late.caught.length >= others.length, SETTLE_MS);
      const heartbeats = [...late.caught];
      cluster.pause(leader);
      const votes = cluster.reach(
        "the others reach a later term",
        () => others.every((id) => cluster.server(id).term > term),
        LEADER_WITHIN_MS,
      );
      await Promise.all([demands.leader(), votes.then(() => cluster.release(late))]);
      await cluster.sleep(cluster.dice.int(0, 2_000));
      cluster.resume(leader);
      await demands.calm(ELECTION_GRACE_MS);
      if (round === 0 && (await elect(cluster, leader))) await cluster.deliverAgain(heartbeats, { thenWaitMs: 1 });
    }
  },
);
