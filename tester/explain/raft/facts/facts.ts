/**
 * Chooses which facts to collect for a failed Raft run, by the law or demand that it violated. A fact is an observation
 * from the trace that names no cause, such as that no server ever asked for a vote.
 */
import type { NodeId, TraceEvent } from "../../../engine/trace/event";
import type { Violation } from "../../../laws/violation";
import { absencesAt } from "../../absent-servers";
import type { World } from "../world";
import { electionFacts, type ElectionFact } from "./elections";
import { Ending } from "./ending";
import { compactionFacts, trafficFacts, type ExcessFact } from "./excess";
import { lostLeaderFacts, type LostLeaderFact } from "./lost-leaders";
import { findVoterMismatch, type VoterMismatch } from "./other-voters";
import { replicationFacts, type ReplicationFact } from "./replication";
import {
  findLeaderWithoutVotes,
  findLostEntry,
  findSnapshotSender,
  findStartAtIndex,
  findVotesOfTerm,
  type SafetyFact,
  findMisplacedLog,
} from "./safety";
import { findSilentLeader } from "./sending";
import type { VoteFact } from "./votes";

export type RaftFact =
  | ElectionFact
  | VoteFact
  | LostLeaderFact
  | ReplicationFact
  | ExcessFact
  | SafetyFact
  | VoterMismatch;

/**
 * Returns the facts of one kind, or none. An `Ending` is a view of the run up to its failure: `rpcs` are the calls
 * between servers, `up` are the running servers, and "recent" means the last 2 s.
 */
type FactFinder = (ending: Ending) => RaftFact[];

const PROGRESS_FINDERS: readonly FactFinder[] = [findUnstableLeadership, replicationFacts];

/**
 * The finders for each law or demand (progress required in time), in the order in which the report lists their facts.
 */
const FINDERS_BY_LAW: Readonly<Partial<Record<string, readonly FactFinder[]>>> = {
  leader: [lostLeaderFacts, electionFacts],
  calm: [lostLeaderFacts],
  "same-term": [lostLeaderFacts, findSilentLeader],
  agreement: PROGRESS_FINDERS,
  operation: PROGRESS_FINDERS,
  "longest-wait": PROGRESS_FINDERS,
  traffic: [trafficFacts],
  budget: [overrunFacts],
  "state-size": [compactionFacts],
  "shows-its-point": [(ending) => (ending.violation.point === "compaction" ? compactionFacts(ending) : [])],
  "one-leader-a-term": [findVotesOfTerm],
  "elected-by-a-majority": [findLeaderWithoutVotes],
  "same-command-same-index": [findLostEntry],
  "only-started-commands": [findStartAtIndex],
  "snapshots-cover-what-was-applied": [findSnapshotSender],
};

const ELECTION_LAWS = ["one-leader-a-term", "elected-by-a-majority"];
const FAULTS: readonly TraceEvent["kind"][] = ["fault", "lose", "held", "pause", "crash", "stall"];

/** The facts that compare an index that the service saw with an index in the log. */
const INDEX_FACTS: readonly RaftFact["kind"][] = [
  "not-committed",
  "not-offered",
  "commit-not-told",
  "not-applied",
  "unsaved-entry",
  "misplaced-log",
];

/** @param isRenumbered whether the service and the log give a command different indices */
export function collectFacts(world: World, violation: Violation, isRenumbered: boolean): RaftFact[] {
  const ending = new Ending(world, violation);
  const facts = [
    ...findVoterMismatch(ending),
    ...findMisplacedLog(ending),
    ...(FINDERS_BY_LAW[violation.law] ?? []).flatMap((find) => find(ending)),
  ];
  return facts.filter(({ kind }) => !isRenumbered || !INDEX_FACTS.includes(kind));
}

/**
 * Finds why a leader was challenged, if a law about elections broke in a run without faults. That election shouldn't
 * have begun, so whatever went wrong in it is the second mistake.
 */
export function findNeedlessElection(world: World, violation: Violation): RaftFact[] {
  const hasFaults = world.events.some(({ kind }) => FAULTS.includes(kind));
  return hasFaults || !ELECTION_LAWS.includes(violation.law) ? [] : lostLeaderFacts(new Ending(world, violation));
}

/** Returns facts about elections, but only if the run ends with no leader or with leadership still changing. */
function findUnstableLeadership(ending: Ending): RaftFact[] {
  const hasNewLeader = ending.eventsOf("state").some((state) => state.isLeader && ending.isRecent(state));
  if (hasNewLeader) return lostLeaderFacts(ending);
  return hasLeader(ending) ? [] : electionFacts(ending);
}

/** Whether the servers that the violation names have a leader that they should follow. */
function hasLeader({ up, events, violation: { servers }, world }: Ending): boolean {
  const highestTerm = Math.max(...up.map(({ id, term }) => (servers.includes(id) ? term : 0)));
  // Where the voters may change, a leader rightly ignores candidates with higher terms.
  const isReachable = (id: NodeId) => world.voters.mayChange && !absencesAt(events, events.length, servers[0]).has(id);
  return up.some(({ id, isLeader, term }) => isLeader && (term >= highestTerm || isReachable(id)));
}

/**
 * Counts the traffic of a run that exceeded a budget, but only if recent requests number over a quarter of the
 * limit, so that they may be the cause.
 */
function overrunFacts(ending: Ending): RaftFact[] {
  const overrun = ending.events[ending.violation.n];
  const requests = ending.rpcs.filter(({ send }) => ending.isRecent(send)).length;
  return overrun?.kind === "overrun" && requests > overrun.limit / 4 ? trafficFacts(ending) : [];
}
