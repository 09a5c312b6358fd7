/** Holds back what a candidate asks, while its voter still hears the leader of the term before. */
import { LEADER_WITHIN_MS, type Cluster, type Message, type NodeId } from "raftlab/kit";

/** A server that is reachable again hears its leader within this time: a heartbeat of 200 ms, and slack. */
const HEARD_WITHIN_MS = 250;

/** A candidate whose requests for votes are on their way, and the one server that they may reach. */
export interface HeldVote {
  candidate: NodeId;
  voter: NodeId;
  /** The requests, until they are released. */
  requests: readonly Message[];
  /** Lets the requests arrive. */
  release: () => void;
}

/**
 * Cuts the leader off, waits until another server raises its term, and returns it. If none does, it returns a random
 * one.
 */
export async function nextCandidate(cluster: Cluster, leader: NodeId): Promise<NodeId> {
  const others = cluster.except(leader);
  const before = Math.max(...cluster.servers.map((id) => cluster.server(id).term));
  const asking = (): NodeId | undefined => others.find((id) => cluster.server(id).term > before);
  cluster.disconnect(leader);
  await cluster.reach("a server raises its term", () => asking() !== undefined, LEADER_WITHIN_MS);
  return asking() ?? cluster.dice.pick(others);
}

/**
 * Cuts the leader off until another of three servers asks for votes. Then the voter hears the leader again, while the
 * candidate's requests are held. Pre-votes aren't held. It demands nothing.
 */
export async function holdVote(cluster: Cluster, leader: NodeId): Promise<HeldVote> {
  const candidate = await nextCandidate(cluster, leader);
  const voter = cluster.except(leader, candidate)[0]!;
  const requests = cluster.hold({ from: candidate, to: voter });
  cluster.cut(leader, candidate);
  cluster.cut(candidate, leader);
  cluster.reconnect(leader);
  const answers = cluster.capture({ from: voter, to: leader });
  await cluster.reach("the voter answers the old leader", () => answers.seen.length > 0, HEARD_WITHIN_MS);
  return { candidate, voter, requests: requests.caught, release: () => cluster.release(requests) };
}
