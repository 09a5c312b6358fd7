/**
 * Chooses which facts to collect for a failed Raft run, by the law or demand that it violated. A fact is an observation
 * from the trace that names no cause, such as "No server ever asked for a vote."
 */
import { brief } from "../../../engine/trace/brief";
import { formatSeconds, type NodeId, type TraceEvent } from "../../../engine/trace/event";
import type { Violation } from "../../../laws/violation";
import { absencesAt } from "../../absent-servers";
import type { Fact } from "../../diagnosis";
import { findForeignSnapshot } from "../../foreign-snapshot";
import type { World } from "../world";
import { electionFacts, findShortTimeouts } from "./elections";
import { Ending, fact } from "./ending";
import { compactionFacts, trafficFacts } from "./excess";
import { describeLostEntry } from "./lost-entry";
import { lostLeaderFacts } from "./lost-leaders";
import { findVoterMismatch } from "./other-voters";
import { replicationFacts, findSilentLeader } from "./replication";

/**
 * Returns the facts of one kind, or none. An `Ending` is a view of the run up to its failure: `rpcs` are the calls
 * between servers, `up` are the running servers, and "recent" means the last 2 s.
 */
type FactFinder = (end: Ending) => Fact[];

const PROGRESS_FINDERS: readonly FactFinder[] = [describeUnsettled, replicationFacts];

/**
 * The finders for each law (an invariant) or demand (progress required in time), in the order in which the report lists
 * their facts.
 */
const FINDERS_BY_LAW: Readonly<Partial<Record<string, readonly FactFinder[]>>> = {
  leader: [findShortTimeouts, lostLeaderFacts, electionFacts],
  calm: [findShortTimeouts, lostLeaderFacts],
  "same-term": [findShortTimeouts, lostLeaderFacts, findSilentLeader],
  agreement: PROGRESS_FINDERS,
  operation: PROGRESS_FINDERS,
  "longest-wait": PROGRESS_FINDERS,
  traffic: [trafficFacts],
  budget: [overrunFacts],
  "state-size": [compactionFacts],
  "shows-its-point": [(end) => (end.violation.point === "compaction" ? compactionFacts(end) : [])],
  "one-leader-a-term": [describeVotesOfTerm],
  "elected-by-a-majority": [
    (end) => (end.rpcs.length === 0 ? fact("no-candidate", "No server ever asked for a vote") : []),
  ],
  "same-command-same-index": [describeLostEntry],
  "only-started-commands": [describeStartAtIndex],
  "snapshots-cover-what-was-applied": [foreignSnapshot],
};

const ELECTION_LAWS = ["one-leader-a-term", "elected-by-a-majority"];
const FAULTS: readonly TraceEvent["kind"][] = ["fault", "lose", "held", "pause", "crash", "stall"];

/** The facts that compare an index that the service saw with an index in the log. */
const INDEX_FACTS = [
  "not-committed",
  "not-offered",
  "commit-not-told",
  "not-applied",
  "unsaved-entry",
  "misplaced-log",
];

/** @param isRenumbered whether the service and the log give a command different indices */
export function collectFacts(world: World, violation: Violation, isRenumbered: boolean): Fact[] {
  const end = new Ending(world, violation);
  const facts = [
    ...findVoterMismatch(end),
    ...misplacedLog(end),
    ...(FINDERS_BY_LAW[violation.law] ?? []).flatMap((find) => find(end)),
  ];
  return facts.filter(({ kind }) => !isRenumbered || !INDEX_FACTS.includes(kind));
}

/**
 * Says why a leader was challenged, if a law about elections broke in a run without faults. That election shouldn't
 * have begun, so whatever went wrong in it is the second mistake.
 */
export function describeNeedlessElection(world: World, violation: Violation): Fact[] {
  const hasFaults = world.events.some(({ kind }) => FAULTS.includes(kind));
  return hasFaults || !ELECTION_LAWS.includes(violation.law) ? [] : lostLeaderFacts(new Ending(world, violation));
}

/** Returns facts about elections, but only if the run ends with no leader or with leadership still changing. */
function describeUnsettled(end: Ending): Fact[] {
  if (end.eventsOf("state").some((state) => state.isLeader && end.isRecent(state))) return lostLeaderFacts(end);
  const { events, violation, world } = end;
  const highestTerm = Math.max(...end.up.map(({ id, term }) => (violation.servers.includes(id) ? term : 0)));
  // Where the voters may change, a leader rightly ignores candidates with higher terms.
  const isReachable = (id: NodeId): boolean =>
    world.voters.mayChange && !absencesAt(events, events.length, violation.servers[0]).has(id);
  return end.up.some(({ id, isLeader, term }) => isLeader && (term >= highestTerm || isReachable(id)))
    ? []
    : electionFacts(end);
}

/**
 * Describes the traffic of a run that exceeded a budget, but only if recent requests number over a quarter of the
 * limit, so that they may be the cause.
 */
function overrunFacts(end: Ending): Fact[] {
  const overrun = end.events[end.violation.n];
  return overrun?.kind === "overrun" && end.rpcs.filter(({ send }) => end.isRecent(send)).length > overrun.limit / 4
    ? trafficFacts(end)
    : [];
}

/** Lists the votes of a term that has two leaders. */
function describeVotesOfTerm(end: Ending): Fact[] {
  const last = end.events[end.violation.n];
  if (last?.kind !== "state") return [];
  const granted = end.rpcs.filter(
    ({ request, reply, mayBePreVote }) =>
      request?.kind === "vote" && request.term === last.term && reply?.isSuccess === true && !mayBePreVote,
  );
  const votes = granted.map(
    ({ send, answer }) => `${end.name(send.to)} voted for ${end.name(send.server)} at ${formatSeconds(answer!.atUs)}`,
  );
  return votes.length === 0 ? [] : fact("votes", `In term ${last.term}, ${votes.join(", ")}`);
}

/** Quotes the command that a leader accepted at an index where a different command was applied. */
function describeStartAtIndex(end: Ending): Fact[] {
  const applied = end.events[end.violation.n];
  if (applied?.kind !== "apply") return [];
  const started = end.eventsOf("started").findLast(({ isLeader, index }) => isLeader && index === applied.index);
  const start = started && end.eventsOf("start", started.server, 0, started.n).at(-1);
  if (start === undefined) return [];
  return fact(
    "other-command",
    `On ${end.name(start.server)}, start returned index ${applied.index} for ${brief(start.command)}`,
    undefined,
    { method: "start" },
  );
}

function foreignSnapshot({ world, violation }: Ending): Fact[] {
  const sent = findForeignSnapshot(world, violation);
  return sent === undefined ? [] : fact("other-snapshot", sent.what, sent.servers, { at: [sent.n] });
}

/** Reports a saved log whose first entry doesn't follow the snapshot index saved with it. */
function misplacedLog(end: Ending): Fact[] {
  if (end.world.savedStates.misplaced === undefined) return [];
  const { server, first, base } = end.world.savedStates.misplaced;
  return fact(
    "misplaced-log",
    `${end.name(server)} saved a log that starts with the command for index ${first}, but its snapshot ends at index ${base}`,
    [server],
  );
}
