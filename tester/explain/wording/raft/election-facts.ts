/** Words the facts about a Raft cluster that fails to elect a leader. */
import { counted } from "../../../base/text/counted";
import { listed } from "../../../base/text/shown";
import { formatSeconds } from "../../../engine/trace/event";
import type { ElectionFact, FormerRole, TimerActivity } from "../../raft/facts/elections";
import type { VoteFact, VoteRefusal, VoteRound, VoteTally } from "../../raft/facts/votes";
import { type Wording, word, IN_LAST_2_S, ms, type Names } from "../wording";
import { describePosition } from "./positions";
import type { Trigger } from "../../../engine/trace/turns";
import type { LostLeaderFact, LastHeard } from "../../raft/facts/lost-leaders";

export const ELECTION_FACTS: Wording<ElectionFact | VoteFact> = {
  /** S0 is the only server, so it never gets a reply. It reached term 9, and isn't the leader. */
  "only-server": ({ term, isLeader }) =>
    `S0 is the only server, so it never gets a reply. It reached term ${term}, and ${isLeader ? "is" : "isn't"} the leader.`,
  /** No server ever asked for a vote. Timers fired 12 times, and the highest term is 0. */
  "no-candidate": ({ term, hasTimers, fired }) => {
    const timers = `Timers fired ${counted(fired, "time")}, and the highest term is ${term}.`;
    return `No server ever asked for a vote. ${hasTimers ? timers : "No server ever set a timer."}`;
  },
  /** S0 asked for votes 4 times in the last 2 s, always in term 1. */
  "same-term": ({ candidate, term, rounds }, { name }) =>
    `${name(candidate)} asked for votes ${rounds} times ${IN_LAST_2_S}, always in term ${term}.`,
  /**
   * S0 asked S2 for its vote only after its RPC to S1 had failed without a reply. 3 requests were delayed like this …
   */
  "one-by-one": ({ send, failed, delayed }, { name }) =>
    `${name(send.server)} asked ${name(send.to)} for its vote only after its RPC to ${name(failed.to)} had failed without a reply. ${delayed} requests were delayed like this ${IN_LAST_2_S}.`,
  /** S0 has neither heard from a current leader nor asked for votes since 1.000 s. It has no pending timer. */
  "silent-server": ({ server, role, since, timers }, { name }) =>
    `${name(server)}${describeRole(role)} has neither heard from a current leader nor asked for votes since ${formatSeconds(since.atUs)}. ${word(TIMERS, timers, { name })}`,
  /** S0 waits for votes in term 3. Servers received 6 vote requests in the last 2 s and replied to none. */
  "unanswered-votes": ({ round, requests }, names) =>
    `${describeRound(round, names)}. Servers received ${requests} vote requests ${IN_LAST_2_S} and replied to none.`,
  votes: ({ tally }) => describeTally(tally),
  /** S0 waits for votes in term 3. S1 was in term 2 and refused. Candidates received 6 replies … */
  "few-votes": ({ round, refusal, tally }, names) =>
    `${describeRound(round, names)}. ${refusal ? `${describeRefusal(refusal, names)} ` : ""}${describeTally(tally)}`,
  /** S0 got votes from S1 and S2 in term 3, but didn't become leader. */
  "votes-ignored": ({ candidate, term, voters }, { name }) =>
    `${name(candidate)} got ${voters.length === 1 ? "a vote" : "votes"} from ${listed(voters.map(name))} in term ${term}, but didn't become leader.`,
  /** S0 asked for votes in term 3. S1 was in term 2 and refused, although the term was new to it and … */
  "refused-vote": ({ round, refusal }, names) => `${describeRound(round, names)}. ${describeRefusal(refusal, names)}`,
  /** S0 asked for votes in term 7, one of 6 terms with several candidates. */
  "split-votes": ({ round, contestedTerms }, names) =>
    `${describeRound(round, names)}, one of ${contestedTerms} terms with several candidates.`,
};

const TIMERS: Wording<TimerActivity> = {
  "none-pending": () => "It has no pending timer.",
  /** Since then it has cleared a pending timer 9 times. */
  cleared: ({ times }) => `Since then it has cleared a pending timer ${counted(times, "time")}.`,
  /** Its longest pending timer is set for 300 ms, and its timers have fired 9 times since then. */
  firing: ({ times, longestUs }) =>
    `Its longest pending timer is set for ${ms(longestUs)}, and its timers have fired ${counted(times, "time")} since then.`,
  /** Its shortest pending timer is set for 300000 ms. */
  waiting: ({ shortestUs }) => `Its shortest pending timer is set for ${ms(shortestUs)}.`,
};

function describeRole(role: FormerRole | undefined): string {
  if (role === undefined) return "";
  return role.hasLed ? `, which led term ${role.term},` : `, a candidate in term ${role.term},`;
}

function describeRound({ candidate, term, hasMovedOn }: VoteRound, { name }: Names): string {
  return `${name(candidate)} ${hasMovedOn ? "asked" : "waits"} for votes in term ${term}`;
}

/** Candidates received 6 replies in the last 2 s, and none granted the vote. */
function describeTally({ replies, granted, refused }: VoteTally): string {
  const atLeast = granted > refused ? `at least ${granted} granted` : `at least ${refused} refused`;
  const outcome = granted + refused < replies ? atLeast : `${granted || "none"} granted`;
  return `Candidates received ${replies} replies ${IN_LAST_2_S}, and ${outcome} the vote.`;
}

/** S1 was in term 2 and refused. Its log ended at index 2 (term 1), and the request said index 1 (term 1). */
function describeRefusal({ voter, voterTerm, logs }: VoteRefusal, { name }: Names): string {
  const refused = `${name(voter)} was in term ${voterTerm} and refused`;
  if (logs === undefined) return `${refused}.`;
  const log = logs.isSaved ? "saved log" : "log";
  if (!logs.isAhead) return `${refused}, although the term was new to it and its ${log} wasn't ahead.`;
  return `${refused}. Its ${log} ended at index ${describePosition(logs.own)}, and the request said index ${describePosition(logs.offered)}.`;
}

/** Words the facts about how a leader lost its leadership. */
export const LOST_LEADER_FACTS: Wording<LostLeaderFact> = {
  /** S0 stopped leading term 1 after 300 ms, when one of its timers fired, and entered term 2. */
  "steps-down": ({ won, lost, trigger, triggerTerm }, { name }) => {
    const entered = lost.term > won.term ? `, and entered term ${lost.term}` : "";
    return `${name(won.server)} stopped leading term ${won.term} after ${ms(lost.atUs - won.atUs)}, ${describeTrigger(trigger, triggerTerm, { name })}${entered}.`;
  },
  /** S0, leader of term 1, sent 1 message to S1 and then nothing for 400 ms. Then S1 started an election. */
  "gap-before-election": ({ won, lost, sent, gapUs }, { name }) => {
    const follower = name(lost.server);
    const what = sent === 0 ? `nothing to ${follower}` : `${counted(sent, "message")} to ${follower} and then nothing`;
    return `${name(won.server)}, leader of term ${won.term}, sent ${what} for ${ms(gapUs)}. Then ${follower} started an election.`;
  },
  "needless-election": describeElection,
  /** … Its 300 ms timer was set before that message arrived, and was never cleared. S1 had 3 long timers pending. */
  "old-timer": (fact, { name }) => {
    const { delayUs, longTimers } = fact.timer;
    const more = longTimers > 1 ? ` ${name(fact.lost.server)} had ${longTimers} long timers pending.` : "";
    return `${describeElection(fact, { name })} Its ${ms(delayUs)} timer was set before that message arrived, and was never cleared.${more}`;
  },
};

/** S1 started an election 40 ms after it received a message from S0, leader of term 1. */
function describeElection({ won, lost, heard, isRejected }: LostLeaderFact & LastHeard, { name }: Names): string {
  return `${name(lost.server)} started an election ${ms(lost.atUs - heard.atUs)} after it ${isRejected ? "rejected" : "received"} a message from ${name(won.server)}, leader of term ${won.term}.`;
}

function describeTrigger(trigger: Trigger, term: number | undefined, { name }: Names): string {
  if (trigger.kind === "fire") return "when one of its timers fired";
  if (trigger.kind === "resume") return "after a pause";
  if (!("from" in trigger)) return "without receiving a message";
  const part = trigger.kind === "deliver" ? "request" : "reply";
  return `when it received a ${part} from ${name(trigger.from)}${term === undefined ? "" : ` with term ${term}`}`;
}
