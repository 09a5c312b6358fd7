import {
  ELECTION_GRACE_MS,
  isUnsolicited,
  LEADER_WITHIN_MS,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type Cluster,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { nextCandidate } from "../../shared/candidates";
import { askedInLaterTerm, leaderIsAsked } from "../../shared/goals/elections";

/** Time for a candidate to count the votes that it has received and become leader. */
const COUNTED_MS = 5;

/**
 * One candidate's vote requests arrive after its term already has a leader. A second candidate's requests arrive after
 * its term has ended. No server, not even the leader, may grant the vote (Raft §5.2). Each candidate is paused while
 * its requests are delayed, so it gets all the replies at once.
 */
export default scenario(
  "late vote requests",
  {
    plan: "delay a candidate's requests until the others have elected a leader, in its term or a later one.",
    points: 5,
    goals: ["re-election", leaderIsAsked, askedInLaterTerm],
    servers: 5,
    faults: ["disconnect", "cut", "hold", "pause"],
  },
  async (context) => {
    await askLate(context, { isTermOver: false });
    await askLate(context, { isTermOver: true });
    await context.demands.calm(SETTLE_MS);
  },
);

/**
 * Delays a candidate's requests until the others have elected a leader in its term or, with `isTermOver`, in a later
 * one.
 */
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

  // The others elect a leader in the candidate's term. `first` is disconnected, so it casts no vote in that term.
  let leader = await demands.leader();
  await isFollowed(cluster, leader, first, candidate);
  if (isTermOver) {
    cluster.disconnect(leader);
    cluster.reconnect(first);
    // The first leader still claims to be leader, so look for one with a higher term.
    const { term } = cluster.server(leader);
    const next = (): NodeId | undefined =>
      cluster.except(leader, candidate).find((id) => cluster.server(id).isLeader && cluster.server(id).term > term);
    await cluster.reach("a leader is elected in a later term", () => next() !== undefined, LEADER_WITHIN_MS);
    leader = next() ?? leader;
  }

  cluster.heal();
  const silence = cluster.hold({ from: leader, to: candidate, where: isUnsolicited });
  cluster.release(hold);
  await cluster.sleep(SAVED_MS);
  cluster.resume(candidate);
  await cluster.sleep(COUNTED_MS);
  cluster.release(silence);
}

/** Waits until the leader has sent a heartbeat to every server that isn't `absent`. */
async function isFollowed(cluster: Cluster, leader: NodeId, ...absent: NodeId[]): Promise<void> {
  const others = cluster.except(leader, ...absent);
  const sent = cluster.capture({ from: leader, to: others, part: "request" });
  await cluster.reach("the leader sends its heartbeats", () => sent.seen.length >= others.length, SETTLE_MS);
}
