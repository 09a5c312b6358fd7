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
import { electionFacts } from "./elections";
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
type FactFinder = (ending: Ending) => Fact[];

const PROGRESS_FINDERS: readonly FactFinder[] = [describeUnstableLeadership, replicationFacts];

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
  "one-leader-a-term": [describeVotesOfTerm],
  "elected-by-a-majority": [
    (ending) => (ending.rpcs.length === 0 ? fact("no-candidate", "No server ever asked for a vote") : []),
  ],
  "same-command-same-index": [describeLostEntry],
  "only-started-commands": [describeStartAtIndex],
  "snapshots-cover-what-was-applied": [describeForeignSnapshot],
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
  const ending = new Ending(world, violation);
  const facts = [
    ...findVoterMismatch(ending),
    ...describeMisplacedLog(ending),
    ...(FINDERS_BY_LAW[violation.law] ?? []).flatMap((find) => find(ending)),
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
function describeUnstableLeadership(ending: Ending): Fact[] {
  if (ending.eventsOf("state").some((state) => state.isLeader && ending.isRecent(state)))
    return lostLeaderFacts(ending);
  const { events, violation, world } = ending;
  const highestTerm = Math.max(...ending.up.map(({ id, term }) => (violation.servers.includes(id) ? term : 0)));
  // Where the voters may change, a leader rightly ignores candidates with higher terms.
  const isReachable = (id: NodeId): boolean =>
    world.voters.mayChange && !absencesAt(events, events.length, violation.servers[0]).has(id);
  return ending.up.some(({ id, isLeader, term }) => isLeader && (term >= highestTerm || isReachable(id)))
    ? []
    : electionFacts(ending);
}

/**
 * Describes the traffic of a run that exceeded a budget, but only if recent requests number over a quarter of the
 * limit, so that they may be the cause.
 */
function overrunFacts(ending: Ending): Fact[] {
  const overrun = ending.events[ending.violation.n];
  return overrun?.kind === "overrun" &&
    ending.rpcs.filter(({ send }) => ending.isRecent(send)).length > overrun.limit / 4
    ? trafficFacts(ending)
    : [];
}

/** Lists the votes of a term that has two leaders. */
function describeVotesOfTerm(ending: Ending): Fact[] {
  const last = ending.events[ending.violation.n];
  if (last?.kind !== "state") return [];
  const granted = ending.rpcs.filter(
    ({ request, reply, mayBePreVote }) =>
      request?.kind === "vote" && request.term === last.term && reply?.isSuccess === true && !mayBePreVote,
  );
  const votes = granted.map(
    ({ send, answer }) =>
      `${ending.name(send.to)} voted for ${ending.name(send.server)} at ${formatSeconds(answer!.atUs)}`,
  );
  return votes.length === 0 ? [] : fact("votes", `In term ${last.term}, ${votes.join(", ")}`);
}

/** Quotes the command that a leader accepted at an index where a different command was applied. */
function describeStartAtIndex(ending: Ending): Fact[] {
  const applied = ending.events[ending.violation.n];
  if (applied?.kind !== "apply") return [];
  const started = ending.eventsOf("started").findLast(({ isLeader, index }) => isLeader && index === applied.index);
  const start = started && ending.eventsOf("start", started.server, 0, started.n).at(-1);
  if (start === undefined) return [];
  return fact(
    "other-command",
    `On ${ending.name(start.server)}, start returned index ${applied.index} for ${brief(start.command)}`,
    undefined,
    { method: "start" },
  );
}

function describeForeignSnapshot({ world, violation }: Ending): Fact[] {
  const sent = findForeignSnapshot(world, violation);
  return sent === undefined ? [] : fact("other-snapshot", sent.what, sent.servers, { at: [sent.n] });
}

/** Reports a saved log whose first entry doesn't follow the snapshot index saved with it. */
function describeMisplacedLog(ending: Ending): Fact[] {
  if (ending.world.savedStates.misplaced === undefined) return [];
  const { server, first, base } = ending.world.savedStates.misplaced;
  return fact(
    "misplaced-log",
    `${ending.name(server)} saved a log that starts with the command for index ${first}, but its snapshot ends at index ${base}`,
    [server],
  );
}
