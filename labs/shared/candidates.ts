/** Steps that decide who asks for votes, and when. They check nothing themselves. */
import {
  ARRIVAL_MS,
  LEADER_WITHIN_MS,
  SAVED_MS,
  SETTLE_MS,
  untilRequestFrom,
  type Cluster,
  type Hold,
  type Message,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { untilSeen } from "./cluster-steps";

export function highestTerm(cluster: Cluster): number {
  return Math.max(...cluster.servers.map((id) => cluster.server(id).term));
}

/** Waits until these servers have exactly one leader and are all in its term. Returns the leader. */
export async function knownLeader({ cluster, demands }: ScenarioContext, among = cluster.servers): Promise<NodeId> {
  const servers = among.map((id) => cluster.server(id));
  const isKnown = (): boolean =>
    servers.some(({ isLeader }) => isLeader) && servers.every(({ term }) => term === servers[0].term);
  await demands.leader();
  await cluster.waitUpTo(SETTLE_MS, isKnown);
  return demands.leader();
}

/** Pauses the voter until the candidate's request has reached it. */
export async function askFirst(cluster: Cluster, candidate: NodeId, voter: NodeId): Promise<void> {
  cluster.pause(voter);
  await untilRequestFrom(cluster, candidate);
  await cluster.sleep(ARRIVAL_MS);
  cluster.resume(voter);
}

/**
 * Holds all messages from each server that enters a new term. A pre-vote passes, since its sender stays in its term.
 */
export function holdCandidates(cluster: Cluster, among: readonly NodeId[]): Hold {
  const term = highestTerm(cluster);
  return cluster.hold({ from: among, where: ({ from }) => cluster.server(from).term > term });
}

/** Returns the servers whose own requests are held, in the order in which they first asked. */
export function askersIn({ caught }: Hold): NodeId[] {
  return [...new Set(caught.filter(({ part, isAnswer }) => part === "request" && !isAnswer).map(({ from }) => from))];
}

/**
 * Pauses each of the next two candidates as soon as its requests are held, so that they share a term. Returns the
 * paused servers.
 */
export async function pauseTwoCandidates(cluster: Cluster, requests: Hold): Promise<NodeId[]> {
  const candidates: NodeId[] = [];
  const next = (): NodeId | undefined => askersIn(requests)[candidates.length];
  for (const mark of ["the first candidate asks for votes", "the second candidate asks for votes"]) {
    if (!(await cluster.reach(mark, () => next() !== undefined, LEADER_WITHIN_MS))) break;
    candidates.push(next()!);
    cluster.pause(candidates.at(-1)!);
  }
  await cluster.sleep(ARRIVAL_MS);
  return candidates;
}

async function holdNextCandidates(cluster: Cluster, leader: NodeId, early: NodeId | undefined): Promise<Hold> {
  if (early === undefined || early === leader) {
    cluster.disconnect(leader);
    return holdCandidates(cluster, cluster.except(leader));
  }
  const requests = holdCandidates(cluster, cluster.except(leader));
  const heartbeats = cluster.hold({ from: leader, to: early });
  await untilRequestFrom(cluster, early);
  cluster.disconnect(leader);
  heartbeats.drop();
  return requests;
}

/**
 * Disconnects the leader, and delivers the requests of two candidates together, until there is a new leader.
 *
 * @param favorite returns which candidate's request a voter gets first, as 0 or 1. The voters are numbered from 0.
 * @param early a follower that loses the leader before the others do, so that it is the first candidate
 */
export async function askAtOnce(
  context: ScenarioContext,
  favorite: (voter: number) => number,
  early?: NodeId,
): Promise<void> {
  const { cluster, demands } = context;
  const leader = await knownLeader(context);
  const requests = await holdNextCandidates(cluster, leader, early);
  const candidates = await pauseTwoCandidates(cluster, requests);
  const voters = cluster.except(leader, ...candidates);
  const isFirst = ({ from, to }: Message): boolean => from === candidates[favorite(voters.indexOf(to))];
  cluster.release(requests, (caught) => [...caught.filter(isFirst), ...caught.filter((each) => !isFirst(each))]);
  await cluster.sleep(SAVED_MS);
  for (const id of candidates) cluster.resume(id);
  await demands.leader();
  cluster.reconnect(leader);
}

/**
 * Brings all servers into a term without a leader, by losing the votes for the next candidate. Returns a hold that
 * keeps this candidate from asking again in that term. The caller must drop it.
 */
export async function failElection(cluster: Cluster, leader: NodeId): Promise<Hold> {
  const sent = cluster.capture({ part: "request" });
  const candidate = await nextCandidate(cluster, leader);
  const { nowUs } = cluster;
  const votes = cluster.hold({ from: cluster.except(leader, candidate) });
  await cluster.sleep(SAVED_MS);
  sent.close();
  const asked = sent.seen
    .filter(({ from, sentAtUs }) => from === candidate && sentAtUs >= nowUs)
    .map(({ text }) => text);
  const repeated = cluster.hold({ from: candidate, part: "request", where: ({ text }) => asked.includes(text) });
  cluster.reconnect(leader);
  await cluster.reach("the leader learns of the failed election", () => !cluster.server(leader).isLeader, SETTLE_MS);
  votes.drop();
  return repeated;
}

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
  const before = highestTerm(cluster);
  const asking = (): NodeId | undefined => others.find((id) => cluster.server(id).term > before);
  cluster.disconnect(leader);
  await cluster.reach("a server raises its term", () => asking() !== undefined, LEADER_WITHIN_MS);
  return asking() ?? cluster.rng.pick(others);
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
  await untilSeen(cluster, "the voter replies to the old leader", answers, HEARD_WITHIN_MS);
  return { candidate, voter, requests: requests.caught, release: () => cluster.release(requests) };
}
