/** Words the mistakes about terms and roles. */
import { counted } from "../../../base/text/counted";
import type { TermMistake } from "../../raft/detectors/mistakes";
import type { MistakeWording } from "../wording";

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
