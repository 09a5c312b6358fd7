import {
  ELECTION_GRACE_MS,
  isUnasked,
  LEADER_WITHIN_MS,
  reliable,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type Cluster,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { nextCandidate } from "../../shared/held-vote";

/** Long enough for a candidate that has found its votes to lead, ms. */
const COUNTED_MS = 5;

/**
 * A candidate's requests for votes arrive when its term has a leader already, and another candidate's when its term is
 * over: neither that leader nor those who follow it or have moved on may vote for it (Raft §5.2). The candidate stands
 * still meanwhile and finds the answers together.
 */
export default scenario(
  "late requests for votes",
  {
    points: 5,
    shows: ["re-election"],
    servers: 5,
    network: reliable,
    promises: ["disconnect", "cut", "hold", "pause"],
  },
  async (stage) => {
    await askLate(stage, { isTermOver: false });
    await askLate(stage, { isTermOver: true });
    await stage.demands.calm(SETTLE_MS);
  },
);

/** One candidate asks, and is heard once the others have a leader in its term, or in the one after it. */
async function askLate({ cluster, demands }: ScenarioContext, { isTermOver }: { isTermOver: boolean }): Promise<void> {
  const first = await demands.leader();
  await isFollowed(cluster, first);
  const candidate = await nextCandidate(cluster, first);
  for (const other of cluster.except(candidate)) cluster.cut(other, candidate);
  const hold = cluster.hold({ from: candidate, part: "request" });
  await cluster.reach(
    "the candidate's requests are held",
    () => hold.caught.length >= cluster.size - 1,
    ELECTION_GRACE_MS,
  );
  cluster.pause(candidate);

  // The others elect a leader in the candidate's term. The one before hasn't voted in it.
  let leader = await demands.leader();
  await isFollowed(cluster, leader, first, candidate);
  if (isTermOver) {
    cluster.disconnect(leader);
    cluster.reconnect(first);
    // The first still says that it leads.
    const { term } = cluster.server(leader);
    const next = (): NodeId | undefined =>
      cluster.except(leader, candidate).find((id) => cluster.server(id).isLeader && cluster.server(id).term > term);
    await cluster.reach("a leader follows in the next term", () => next() !== undefined, LEADER_WITHIN_MS);
    leader = next() ?? leader;
  }

  cluster.heal();
  const silence = cluster.hold({ from: leader, to: candidate, where: isUnasked });
  cluster.release(hold);
  await cluster.sleep(SAVED_MS);
  cluster.resume(candidate);
  await cluster.sleep(COUNTED_MS);
  cluster.release(silence);
}

/** Waits until a leader has sent a heartbeat to all but these. */
async function isFollowed(cluster: Cluster, leader: NodeId, ...absent: NodeId[]): Promise<void> {
  const others = cluster.except(leader, ...absent);
  const sent = cluster.capture({ from: leader, to: others, part: "request" });
  await cluster.reach("the leader sends its heartbeats", () => sent.seen.length >= others.length, SETTLE_MS);
}
