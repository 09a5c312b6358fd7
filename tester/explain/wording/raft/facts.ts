/** Words any fact about a Raft run. */
import { brief } from "../../../engine/trace/brief";
import { formatSeconds } from "../../../engine/trace/event";
import type { Fact } from "../../diagnosis";
import type { RaftFact } from "../../raft/facts/facts";
import type { SafetyFact } from "../../raft/facts/safety";
import type { TraceIndex } from "../../trace-index";
import { describeForeignSnapshot } from "../shared-mistakes";
import { type Wording, toFact, IN_LAST_2_S } from "../wording";
import { ELECTION_FACTS, LOST_LEADER_FACTS } from "./election-facts";
import { TRAFFIC_FACTS } from "./traffic-facts";
import { VOTER_FACTS } from "./voter-facts";
import { counted } from "../../../base/text/counted";
import { listed } from "../../../base/text/shown";
import type { ApplyingFact } from "../../raft/facts/applying";
import type { SendingFact } from "../../raft/facts/sending";
import { describeNumber } from "./positions";

/** Words the facts about a command that is stuck between a leader and its followers. */
const REPLICATION_FACTS: Wording<SendingFact | ApplyingFact> = {
  /** getState says that S0 leads term 1, but its start returned isLeader: false. */
  "start-refuses": ({ leader, term }, { name }) =>
    `getState says that ${name(leader)} leads term ${term}, but its start returned isLeader: false.`,
  /** S0, leader of term 1, has sent S1 nothing since 1.358 s. */
  "no-heartbeat": ({ leader, term, follower, since }, { name }) =>
    `${name(leader)}, leader of term ${term}, has sent ${name(follower)} nothing since ${formatSeconds(since.atUs)}.`,
  /** S1 received 20 requests from S0 in the last 2 s and replied to none. */
  "no-reply": ({ leader, follower, requests }, { name }) =>
    `${name(follower)} received ${requests} requests from ${name(leader)} ${IN_LAST_2_S} and replied to none.`,
  /** S1 received the same snapshot (up to index 9) from S0 20 times in the last 2 s. S1 has applied up to index 9. */
  "same-snapshot": ({ leader, follower, snapshotEnd, times, applied }, { name }) =>
    `${name(follower)} received the same snapshot (up to index ${snapshotEnd}) from ${name(leader)} ${times} times ${IN_LAST_2_S}. ${name(follower)} has applied up to index ${applied}.`,
  /** start returned index 1 for "x", but that command is in none of the 40 AppendEntries that S0 has sent since. */
  "not-sent": ({ leader, start, started, requests, last }, { name }) => {
    const form =
      last &&
      ` The last one has ${counted(last.entries, "entry", "entries")} after index ${describeNumber(last.prevLogIndex)}.`;
    return `start returned index ${started.index} for ${brief(start.command, 30)}, but that command is in none of the ${requests} AppendEntries that ${name(leader)} has sent since.${form ?? ""}`;
  },
  /**
   * S0 is the only voter, so it needs no reply. It accepted a command at index 3, but has applied only up to index 2.
   */
  "lone-leader": ({ leader, applied, accepted, isOnlyServer }, { name }) =>
    `${name(leader)} is the only ${isOnlyServer ? "server, so it never gets a reply" : "voter, so it needs no reply"}. It accepted a command at index ${accepted}, but has applied only up to index ${applied}.`,
  /** S1 confirmed index 1 to S0, leader of term 1. S0 has applied up to index 0, and its highest leaderCommit is 0. */
  "not-committed": ({ leader, applied, index, term, holders, leaderCommit }, { name }) => {
    const commit = leaderCommit && `, and its highest leaderCommit is ${describeNumber(leaderCommit)}`;
    return `${listed(holders.map(name))} confirmed index ${index} to ${name(leader)}, leader of term ${term}. ${name(leader)} has applied up to index ${applied}${commit ?? ""}.`;
  },
  /** S0, leader of term 1, accepted a command for index 1 at 0.500 s, but has applied only up to index 0. */
  "leader-waits": ({ leader, applied, open }, { name }) =>
    `${name(leader)}, leader of term ${open.term}, accepted a command for index ${open.index} at ${formatSeconds(open.atUs)}, but has applied only up to index ${applied}.`,
  /** S0 has applied up to index 3, but its 20 requests that reached S1 in the last 2 s had no entries. */
  "not-offered": ({ leader, applied, follower, requests, offered }, { name }) =>
    `${name(leader)} has applied up to index ${applied}, but its ${requests} requests that reached ${name(follower)} ${IN_LAST_2_S} ${offered === 0 ? "had no entries" : `went only up to index ${offered}`}.`,
  /** S0 has applied up to index 3, but in the last 2 s S1 received no leaderCommit above 0. */
  "commit-not-told": ({ leader, applied, follower, leaderCommit }, { name }) =>
    `${name(leader)} has applied up to index ${applied}, but ${IN_LAST_2_S} ${name(follower)} received no leaderCommit above ${describeNumber(leaderCommit)}.`,
  /** S1 confirmed index 3 and received leaderCommit 3, but has applied only up to index 2. */
  "not-applied": ({ follower, applied, confirmed, leaderCommit }, { name }) =>
    `${name(follower)} confirmed index ${confirmed} and received leaderCommit ${describeNumber(leaderCommit)}, but has applied only up to index ${applied}.`,
  /** S1 waits to apply index 1. It hears from S0, the leader, which has applied up to index 3. */
  "follower-waits": ({ leader, applied, follower, next }, { name }) =>
    `${name(follower)} waits to apply index ${next}. It hears from ${name(leader)}, the leader, which has applied up to index ${applied}.`,
};

const SAFETY_FACTS: Wording<SafetyFact> = {
  "leader-without-votes": () => "No server ever asked for a vote.",
  /** In term 2, S1 voted for S0 at 0.400 s, S1 voted for S2 at 0.410 s. */
  "votes-of-term": ({ term, votes }, { name }) =>
    `In term ${term}, ${votes.map(({ server, to, atUs }) => `${name(server)} voted for ${name(to)} at ${formatSeconds(atUs)}`).join(", ")}.`,
  /** When S0 applied index 2, only 1 of 3 servers had saved it. */
  "unsaved-entry": ({ apply, holders, servers }, { name }) =>
    `When ${name(apply.server)} applied index ${apply.index}, only ${holders} of ${servers} servers had saved it.`,
  /** On S0, start returned index 1 for "x". */
  "other-command": ({ start, promised }, { name }) =>
    `On ${name(start.server)}, start returned index ${promised} for ${brief(start.command)}.`,
  "other-snapshot": ({ sent }, names) => `${describeForeignSnapshot(sent, names)}.`,
  /** S0 saved a log that starts with the command for index 5, but its snapshot ends at index 5. */
  "misplaced-log": ({ server, first, base }, { name }) =>
    `${name(server)} saved a log that starts with the command for index ${first}, but its snapshot ends at index ${base}.`,
};

const FACTS: Wording<RaftFact, TraceIndex> = {
  ...ELECTION_FACTS,
  ...LOST_LEADER_FACTS,
  ...REPLICATION_FACTS,
  ...TRAFFIC_FACTS,
  ...SAFETY_FACTS,
  ...VOTER_FACTS,
};

/** A report gives some facts the kind of a similar one, so that both lead to the same code. */
const REPORTED_KINDS: Partial<Record<RaftFact["kind"], string>> = {
  "only-server": "alone",
  "lone-leader": "alone",
  "leader-without-votes": "no-candidate",
  "unanswered-votes": "no-reply",
  "votes-of-term": "votes",
  "gap-before-election": "no-heartbeat",
};

/** The sentences that name the method `start`, which other languages spell differently. */
const ABOUT_START: readonly RaftFact["kind"][] = ["start-refuses", "not-sent", "other-command"];

export function wordRaftFact(found: RaftFact, run: TraceIndex): Fact {
  const fact = toFact(FACTS, found, run);
  const opening =
    "noFollowerApplied" in found && found.noFollowerApplied ? "No follower has ever applied an entry. " : "";
  return {
    ...fact,
    kind: REPORTED_KINDS[found.kind] ?? found.kind,
    text: `${opening}${fact.text}`,
    ...(ABOUT_START.includes(found.kind) && { method: "start" }),
  };
}
