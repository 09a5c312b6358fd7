import { LEADER_WITHIN_MS, SAVED_MS, scenario, untilRequestFrom, type Cluster, type NodeId } from "raftlab/kit";
import { failElection, highestTerm, knownLeader } from "../../shared/candidates";
import { anotherLeads, untilHeld } from "../../shared/cluster-steps";
import { askedLongAfter } from "../../shared/goals/elections";

/** The least time for which a server stays isolated: enough for most leaders that check their quorum to step down. */
const ALONE_MS = 1_100;

/** How long the voter follows the winner before it is isolated: for one message, or for several heartbeats. */
const FOLLOWING_MS = { short: 5, long: 300 };

/** Time for a request and its reply on a healthy network, with some slack. */
const EXCHANGE_MS = 6;

/**
 * Holds the first candidate's requests while another candidate wins the same term with the third server's vote. Then
 * isolates the voter and the winner, so they may time out or step down. When the held requests arrive, both must
 * remember that they have voted in that term (Raft §5.2). This matters for programs that use pre-votes, which stay in
 * their term while they get no replies.
 */
export default scenario(
  "an isolated server remembers its vote",
  {
    plan: "hold a candidate's requests until a rival has won and the other servers have been isolated for a while.",
    points: 4,
    goals: ["re-election", askedLongAfter],
    servers: 3,
    faults: ["disconnect", "cut", "hold", "pause", "lose"],
  },
  async (context) => {
    const { cluster } = context;
    if (await askAfterIsolation(cluster, FOLLOWING_MS.long)) {
      const repeated = await failElection(cluster, await knownLeader(context));
      await askAfterIsolation(cluster, FOLLOWING_MS.short);
      repeated.drop();
    }
    await anotherLeads(context);
  },
);

/** Plays the steps once, in a cluster that has no leader. Returns whether the voter stayed in its term. */
async function askAfterIsolation(cluster: Cluster, followingMs: number): Promise<boolean> {
  const term = (id: NodeId): number => cluster.server(id).term;
  const before = highestTerm(cluster);
  const candidate = (): NodeId | undefined => cluster.servers.find((id) => term(id) > before);
  await cluster.reach("a server raises its term", () => candidate() !== undefined, LEADER_WITHIN_MS);
  const held = candidate() ?? cluster.rng.pick(cluster.servers);
  const hold = cluster.hold({ from: held, part: "request" });
  await untilHeld(cluster, "the candidate's requests are held", hold, SAVED_MS);
  cluster.pause(held);

  const others = cluster.except(held);
  for (const other of others) cluster.cut(other, held);
  await cluster.reach(
    "another server wins in the meantime",
    () => cluster.claimant(others) !== undefined,
    LEADER_WITHIN_MS,
  );
  const winner = cluster.claimant(others) ?? others[0]!;
  const voter = cluster.except(held, winner)[0]!;
  await cluster.sleep(followingMs);
  await isolate(cluster, winner, voter);
  const hasStayed = term(voter) === term(held);

  for (const asked of others) cluster.mend(asked, held);
  cluster.release(hold);
  await cluster.sleep(SAVED_MS);
  cluster.resume(held);
  await cluster.sleep(EXCHANGE_MS);

  cluster.heal();
  return hasStayed;
}

/** Separates the two until the voter has timed out twice. In between, one late heartbeat makes it a follower again. */
async function isolate(cluster: Cluster, winner: NodeId, voter: NodeId): Promise<void> {
  const timeOut = (): Promise<unknown> => Promise.all([cluster.sleep(ALONE_MS), untilRequestFrom(cluster, voter)]);
  const heartbeats = cluster.hold({ from: winner, to: voter });
  cluster.cut(voter, winner);
  await timeOut();
  cluster.release(heartbeats, (caught) => caught.slice(0, 1));
  await cluster.sleep(EXCHANGE_MS);
  cluster.cut(winner, voter);
  await timeOut();
}
