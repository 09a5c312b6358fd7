/** Holds a candidate's vote requests while its voter still hears from the previous leader. */
import { LEADER_WITHIN_MS, type Cluster, type Message, type NodeId } from "raftlab/kit";

/** Time for a reconnected server to hear from its leader: a heartbeat of 200 ms, with some slack. */
const HEARD_WITHIN_MS = 250;

/** A candidate whose vote requests are held, and the one server that they can reach. */
export interface HeldVote {
  candidate: NodeId;
  voter: NodeId;
  /** The held requests. The list is valid until `release` is called. */
  requests: readonly Message[];
  /** Delivers the requests. */
  release: () => void;
}

/** Disconnects the leader, and returns the first other server that raises its term, or a random one if none does. */
export async function nextCandidate(cluster: Cluster, leader: NodeId): Promise<NodeId> {
  const others = cluster.except(leader);
  const before = Math.max(...cluster.servers.map((id) => cluster.server(id).term));
  const asking = (): NodeId | undefined => others.find((id) => cluster.server(id).term > before);
  cluster.disconnect(leader);
  await cluster.reach("a server raises its term", () => asking() !== undefined, LEADER_WITHIN_MS);
  return asking() ?? cluster.dice.pick(others);
}

/**
 * In a cluster of three, disconnects the leader until another server asks for votes. Then reconnects the leader to the
 * voter, and holds the candidate's requests. Pre-votes aren't held. This step checks nothing itself.
 */
export async function holdVote(cluster: Cluster, leader: NodeId): Promise<HeldVote> {
  const candidate = await nextCandidate(cluster, leader);
  const voter = cluster.except(leader, candidate)[0]!;
  const requests = cluster.hold({ from: candidate, to: voter });
  cluster.cut(leader, candidate);
  cluster.cut(candidate, leader);
  cluster.reconnect(leader);
  const answers = cluster.capture({ from: voter, to: leader });
  await cluster.reach("the voter replies to the old leader", () => answers.seen.length > 0, HEARD_WITHIN_MS);
  return { candidate, voter, requests: requests.caught, release: () => cluster.release(requests) };
}
