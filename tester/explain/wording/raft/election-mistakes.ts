/** Words the mistakes about terms and elections. */
import { listed } from "../../../base/text/shown";
import { methodName } from "../../../engine/trace/event";
import type { ElectionMistake, TermMistake } from "../../raft/detectors/mistakes";
import type { LogEnd } from "../../raft/message";
import type { KnownLogEnd } from "../../raft/observed-node";
import type { MistakeWording } from "../wording";
import { describePosition } from "./positions";
import { counted } from "../../../base/text/counted";

export const ELECTION_MISTAKES: MistakeWording<ElectionMistake> = {
  /**
   * S0 asks for votes in term 2 with a log that ends at index 1 (term 2), but its last entry must be from an earlier
   * term
   */
  "log-of-own-term": (mistake, { server }) =>
    `${server} ${asks(mistake)}, but its last entry must be from an earlier term`,
  /**
   * S0 asks for votes in term 2 with a log that ends at index 1 (term 1), but it has saved entries up to index 2 (term
   * 1)
   */
  "log-misreported": (mistake, { server }) => `${server} ${asksDespiteLog(mistake)}`,
  /** After its restart, S0 asks for votes in term 2 with a log that ends at index 0 (term 0), but it has saved … */
  "log-lost-in-restart": (mistake, { server }) => `After its restart, ${server} ${asksDespiteLog(mistake)}`,
  /**
   * S0 asks for votes in term 2 with a log that ends at index 3 (term 1), but …, and no server has sent it that entry
   */
  "log-invented": (mistake, { server }) => `${server} ${asksDespiteLog(mistake)}, and no server has sent it that entry`,
  /** After its restart, S0 saves its state without the vote for S1 in term 2, which it had saved before the crash */
  "vote-lost-in-restart": ({ term, votedFor }, { server, name }) =>
    `After its restart, ${server} saves its state without the vote for ${name(votedFor)} in term ${term}, which it had saved before the crash`,
  /** S0 had saved the vote for S1 in term 2, but now saves that term without a vote */
  "vote-dropped": ({ term, votedFor }, { server, name }) =>
    `${server} had saved the vote for ${name(votedFor)} in term ${term}, but now saves that term without a vote`,
  /** S0 voted for S1 in term 2, but now votes for S2 in the same term */
  "second-vote": ({ term, first, second, firstVote }, { server, name }) => {
    const voted = `${server} ${first === undefined ? "ran for election" : `voted for ${name(first)}`} in term ${term}`;
    const again = `votes for ${name(second)} in the same term`;
    return {
      "same-boot": `${voted}, but now ${again}`,
      unreadable: `${voted} before its crash, but ${again} after its restart`,
      "nothing-saved": `${voted} and saved nothing before its crash, but ${again} after its restart`,
      saved: `${voted} and saved that vote, but ${again} after its restart`,
      cleared: `${voted}, but ${again} after a restart`,
      unsaved: `${voted} without saving the vote, and ${again} after its restart`,
    }[firstVote];
  },
  /** S0's requestVote is called 3 times from this point on, and never returns */
  "handler-never-returns": ({ method, calls }, { server }) =>
    `${server}'s ${methodName(method)} is called ${calls} times from this point on, and never returns`,
  /** S0's requestVote returns nothing, so a candidate can't learn whether it got the vote */
  "handler-returns-nothing": ({ method }, { server }) =>
    `${server}'s ${methodName(method)} returns nothing, so a candidate can't learn whether it got the vote`,
  /** S0, in term 2, clears a timer and sets a new one when it receives a message from S1 with term 1 */
  "timer-reset-by-old-term": ({ term, from, otherTerm }, { server, name }) =>
    `${server}, in term ${term}, clears a timer and sets a new one when it receives a message from ${name(from)} with term ${otherTerm}`,
  /** S0 refuses to vote for S1 in term 2, but clears a timer and sets a new one */
  "refusal-restarts-the-timer": ({ term, from }, { server, name }) =>
    `${server} refuses to vote for ${name(from)} in term ${term}, but clears a timer and sets a new one`,
  /** S0 has saved index 2 (term 1), but votes in term 2 for S1, whose request says its log ends at index 1 (term 1) */
  "vote-for-older-log": ({ term, candidate, reported, known }, { server, name }) =>
    `${server} has ${sourceOf(known)} index ${describePosition(known)}, but votes in term ${term} for ${name(candidate)}, whose request says its log ends at index ${describePosition(reported)}`,
  /** S0 has votes from S1 and itself in term 2, but never becomes its leader */
  "majority-ignored": ({ term, voters }, { server, name }) =>
    `${server} has votes from ${listed([...voters.map(name), "itself"])} in term ${term}, but never becomes its leader`,
  /** S0 needs its own vote to lead term 2, but hasn't saved that vote */
  "own-vote-unsaved": ({ term }, { server }) =>
    `${server} needs its own vote to lead term ${term}, but hasn't saved that vote`,
  /** S0 becomes leader of term 2 right after its restart, without a new election */
  "leads-after-restart": ({ term }, { server }) =>
    `${server} becomes leader of term ${term} right after its restart, without a new election`,
  /** S0 becomes leader of term 2 after receiving 1 of 3 votes in that term, including its own */
  "too-few-votes": ({ term, votes, servers, staleTerm }, { server }) => {
    const stale = staleTerm === undefined ? "" : `, right after a reply to its request from term ${staleTerm}`;
    return `${server} becomes leader of term ${term} after receiving ${votes} of ${servers} votes in that term, including its own${stale}`;
  },
};

interface VoteRequestLog {
  term: number;
  reported: LogEnd;
}

function asks({ term, reported }: VoteRequestLog): string {
  return `asks for votes in term ${term} with a log that ends at index ${describePosition(reported)}`;
}

function asksDespiteLog({ known, ...request }: VoteRequestLog & { known: KnownLogEnd }): string {
  return `${asks(request)}, but it has ${sourceOf(known)} entries up to index ${describePosition(known)}`;
}

function sourceOf({ isSaved }: KnownLogEnd): string {
  return isSaved ? "saved" : "sent or confirmed";
}

/** Words the mistakes about terms and roles. */
export const TERM_MISTAKES: MistakeWording<TermMistake> = {
  /** S0, in term 1, accepts a request from S1 with term 2, but stays in term 1 */
  "higher-request-ignored": ({ term, from, otherTerm, termAfter, isAccepted }, { server, name }) =>
    `${server}, in term ${term}, ${isAccepted ? "accepts" : "replies to"} a request from ${name(from)} with term ${otherTerm}, but stays in term ${termAfter}`,
  /** S0, leader of term 1, receives a reply with term 2 from S1, but stays in term 1 */
  "higher-reply-ignored": ({ term, from, otherTerm, termAfter }, { server, name }) =>
    `${server}, leader of term ${term}, receives a reply with term ${otherTerm} from ${name(from)}, but stays in term ${termAfter}`,
  /**
   * S0 enters term 2 and saves a vote for S1, which hasn't asked for one in that term. It had the same vote in term 1
   */
  "unrequested-vote": ({ term, votedFor, keptFromTerm }, { server, name }) => {
    const kept = keptFromTerm === undefined ? "" : `. It had the same vote in term ${keptFromTerm}`;
    return `${server} enters term ${term} and saves a vote for ${name(votedFor)}, which hasn't asked for one in that term${kept}`;
  },
  /** S0, leader of term 1, learns of term 2, but remains leader in that term */
  "leads-in-learned-term": ({ term, otherTerm }, { server }) =>
    `${server}, leader of term ${term}, learns of term ${otherTerm}, but remains leader in that term`,
  /** S0, leader of term 1, starts an election for term 2 when one of its timers fires */
  "leader-runs-again": ({ term, otherTerm }, { server }) =>
    `${server}, leader of term ${term}, starts an election for term ${otherTerm} when one of its timers fires`,
  /** S0 sends AppendEntries in term 2, but getState has never said that it leads that term */
  "appends-without-leading": ({ term }, { server }) =>
    `${server} sends AppendEntries in term ${term}, but getState has never said that it leads that term`,
  /** S0, in term 2, grants a request from S1 with term 1 */
  "old-request-accepted": ({ term, from, otherTerm, isVote }, { server, name }) =>
    `${server}, in term ${term}, ${isVote ? "grants" : "replies with success to"} a request from ${name(from)} with term ${otherTerm}`,
  /** S0, leader of term 2, steps down after a request from S1 with term 1 */
  "deposed-by-old-request": ({ term, from, otherTerm }, { server, name }) =>
    `${server}, leader of term ${term}, steps down after a request from ${name(from)} with term ${otherTerm}`,
  /** S0, leader of term 3, steps down after 2 requests from earlier terms */
  "deposed-by-old-requests": ({ term, requests }, { server }) =>
    `${server}, leader of term ${term}, steps down after ${counted(requests, "request from an earlier term", "requests from earlier terms")}`,
  /** S0 sends a request with term 2, while getState says that it leads term 1 */
  "leader-sends-other-term": ({ term, otherTerm }, { server }) =>
    `${server} sends a request with term ${otherTerm}, while getState says that it leads term ${term}`,
  /** S0 asks for votes with term 1, while getState says that it has entered term 2 */
  "candidate-sends-other-term": ({ term, otherTerm }, { server }) =>
    `${server} asks for votes with term ${otherTerm}, while getState says that it has entered term ${term}`,
  /** S0 replies with term 3, while getState says that it is in term 2 */
  "replies-with-other-term": ({ term, otherTerm }, { server }) =>
    `${server} replies with term ${otherTerm}, while getState says that it is in term ${term}`,
  /** S0 receives a message with term 2, but getState then says that it is in term 3 */
  "overshoots-received-term": ({ term, otherTerm }, { server }) =>
    `${server} receives a message with term ${otherTerm}, but getState then says that it is in term ${term}`,
  /** S0 had saved term 2, but now saves term 1 */
  "saves-lower-term": ({ term, otherTerm }, { server }) =>
    `${server} had saved term ${term}, but now saves term ${otherTerm}`,
  /** S0 was in term 2 before its crash, but is in term 0 after its restart */
  "restarts-in-lower-term": ({ term, otherTerm }, { server }) =>
    `${server} was in term ${term} before its crash, but is in term ${otherTerm} after its restart`,
  /** S0 goes back from term 2 to term 1 */
  "goes-back": ({ term, otherTerm }, { server }) => `${server} goes back from term ${term} to term ${otherTerm}`,
};
