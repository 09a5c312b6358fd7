/** Words the mistakes in committing and applying entries. */
import { listed } from "../../../base/text/shown";
import type { CommitMistake, LeaderApply, Miscount } from "../../raft/detectors/mistakes";
import { type MistakeWording, word, type Wording } from "../wording";
import { describeNumber } from "./positions";

export const COMMIT_MISTAKES: MistakeWording<CommitMistake> = {
  /** S0 restarted with a snapshot up to index 5, but the first entry it applies is index 1 */
  "wrong-first-entry": ({ index, snapshotEnd }, { server }) => {
    const snapshot = snapshotEnd === 0 ? "without a snapshot" : `with a snapshot up to index ${snapshotEnd}`;
    return `${server} restarted ${snapshot}, but the first entry it applies is index ${index}`;
  },
  /** S0 applies index 6 right after index 2, after it received a snapshot up to index 5 without applying it */
  "out-of-order": ({ index, lastApplied, followsSnapshot }, { server }) => {
    const applies = `${server} applies index ${index} ${describeOrder(index, lastApplied)}`;
    if (followsSnapshot === undefined) return applies;
    return followsSnapshot === "old"
      ? `${applies}, after it received an old snapshot up to index ${index - 1}`
      : `${applies}, after it received a snapshot up to index ${index - 1} without applying it`;
  },
  /** After its restart, S0 applies index 1 before any leader has told it what is committed */
  "commit-unheard": ({ index }, { server }) =>
    `After its restart, ${server} applies index ${index} before any leader has told it what is committed`,
  /** S0 applies index 2, but in term 1 the highest leaderCommit it has received is 1 */
  "beyond-leader-commit": ({ index, term, leaderCommit }, { server }) =>
    `${server} applies index ${index}, but in term ${term} the highest leaderCommit it has received is ${describeNumber(leaderCommit)}`,
  /** S0 applies index 2, but in term 2 no AppendEntries from its leader has matched its log beyond index 1 */
  "beyond-match": ({ index, term, matched }, { server }) =>
    `${server} applies index ${index}, but in term ${term} no AppendEntries from its leader has matched its log beyond index ${matched}`,
  /** S0 rejects an AppendEntries from S1 that doesn't match its saved log at index 2, but still applies index 2 */
  "applied-despite-mismatch": ({ index, from, mismatchAt, isRefused }, { server, name }) =>
    `${server} ${isRefused ? "rejects" : "receives"} an AppendEntries from ${name(from)} that doesn't match its saved log at index ${mismatchAt}, but still applies index ${index}`,
  /** S0 relies on its own copy for a majority when it applies index 2, but its saved log ends at index 1 */
  "own-copy-unsaved": ({ index, savedEnd }, { server }) =>
    `${server} relies on its own copy for a majority when it applies index ${index}, but its saved log ends at index ${savedEnd}`,
  /** S0, leader of term 4, applies index 2, but the newest entry that a majority has confirmed is from term 2 */
  "older-term-counted": (mistake, { server }) =>
    `${describeApply(server, mistake)}, but the newest entry that a majority has confirmed is from term ${mistake.newestTerm}`,
  /** S0, leader of term 2, applies index 3 after S1 confirmed index 3, in reply to a request that ended at index 1 */
  "claim-believed": ({ from, claimed, sentEnd, ...apply }, { server, name }) =>
    `${describeApply(server, apply)} after ${name(from)} confirmed index ${claimed}, in reply to a request that ended at index ${sentEnd}`,
  /** S0, leader of term 1, applies index 1, but only 1 of its 4 followers (S1) has confirmed that index in this term */
  "too-few-copies": ({ holders, followers, miscount, ...apply }, { server, name }) => {
    const few = `only ${holders.length} of its ${followers} followers (${listed(holders.map(name))}) ${holders.length === 1 ? "has" : "have"}`;
    const count = `${holders.length === 0 ? "no follower has" : few} confirmed that index in ${apply.isInTerm ? "this" : "that"} term`;
    return `${describeApply(server, apply)}, but ${count}${miscount ? `. ${word(MISCOUNTS, miscount, { name })}` : ""}`;
  },
};

const MISCOUNTS: Wording<Miscount> = {
  "earlier-term": () => "Others confirmed it in an earlier term",
  /** The reply it just received from S1 is for a request from term 1 */
  "reply-of-other-term": ({ from, term }, { name }) =>
    `The reply it just received from ${name(from)} is for a request from term ${term}`,
  /** The reply it just received from S1 is a rejection */
  rejection: ({ from }, { name }) => `The reply it just received from ${name(from)} is a rejection`,
  /** The reply it just received from S1 is for entries up to index 1 */
  "shorter-request": ({ from, sentEnd }, { name }) =>
    `The reply it just received from ${name(from)} is for entries up to index ${sentEnd}`,
};

function describeApply(server: string, { index, term, isInTerm }: LeaderApply): string {
  return `${server}, ${isInTerm ? "leader of" : "which led"} term ${term}, applies index ${index}`;
}

function describeOrder(index: number, lastApplied: number): string {
  if (lastApplied === 0) return "first";
  return index === lastApplied ? "twice" : `right after index ${lastApplied}`;
}
