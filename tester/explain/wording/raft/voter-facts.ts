/** Words the facts about a cluster whose voters change. */
import { listed } from "../../../base/text/shown";
import { formatConfiguration } from "../../../engine/trace/configurations";
import type { NodeId } from "../../../engine/trace/event";
import type { VoterMismatch, Deviation, VoterHistory } from "../../raft/facts/other-voters";
import type { TraceIndex } from "../../trace-index";
import { type Wording, word, IN_LAST_2_S } from "../wording";

type RunNames = Pick<TraceIndex, "name" | "run">;

export const VOTER_FACTS: Wording<VoterMismatch, RunNames> = {
  /** S0's saved log names the voters {S0, S1, S3}. But it won when only S0 had voted for it. */
  "other-voters": ({ server, voters, isLogged, snapshotEnd, deviation }, { name, run }) => {
    const unlogged = snapshotEnd > 0 ? `snapshot ends at index ${snapshotEnd}, where` : "saved log has no change, so";
    const source = isLogged ? "saved log names the voters" : `${unlogged} the voters are`;
    const but = word(DEVIATIONS, deviation, (ids: readonly NodeId[]) => listed(ids.map(name)));
    return `${name(server)}'s ${source} ${formatConfiguration(run, voters)}. ${but}`;
  },
};

const DEVIATIONS: Wording<Deviation, (ids: readonly NodeId[]) => string> = {
  /** But it leads, and sent S3 nothing in the last 2 s. It called S1 and S2. */
  "voters-not-called": ({ missing, called }, list) =>
    `But it leads, and sent ${list(missing)} nothing ${IN_LAST_2_S}. It called ${list(called)}.`,
  /** But it hasn't applied index 5, although it knows that S0 and S3, a majority of them, stored that entry. */
  "majority-not-applied": ({ index, holders, strangers }, list) => {
    const more = strangers.length === 0 ? "" : ` It still calls ${list(strangers)}.`;
    return `But it hasn't applied index ${index}, although it knows that ${list(holders)}, a majority of them, stored that entry.${more}`;
  },
  /** But it didn't ask S3 for a vote in term 4. It asked S1 and S2. */
  "voters-not-asked": ({ term, missing, called }, list) =>
    `But it didn't ask ${list(missing)} for a vote in term ${term}. It asked ${list(called)}.`,
  /** But it didn't win term 4 with the votes of S0 and S3, a majority of them. */
  "majority-not-won": ({ term, votes }, list) =>
    `But it didn't win term ${term} with the votes of ${list(votes)}, a majority of them.`,
  /** But it won when only S0 had voted for it. */
  "won-with-too-few": ({ votes }, list) =>
    `But it won when ${votes.length === 0 ? "none of them" : `only ${list(votes)}`} had voted for it.`,
  /** But it applied index 5 when only S0 had confirmed it. */
  "applied-with-too-few": ({ index, holders }, list) =>
    `But it applied index ${index} when ${holders.length === 0 ? "none of them" : `only ${list(holders)}`} had confirmed it.`,
};

/** The voters are {S0, S1, S2}, as at the start. S0's change to {S0, S1} at index 3 is open. */
export function describeVoterHistory({ committed, later }: VoterHistory, { name, run }: RunNames): string {
  const since = committed.index === 0 ? "as at the start" : `since index ${committed.index}`;
  const voters = `The voters are ${formatConfiguration(run, committed.majority.voters)}, ${since}.`;
  if (later === undefined) return voters;
  const change = `${name(later.server)}'s change to ${formatConfiguration(run, later.majority.voters)} at index ${later.index}`;
  return `${voters} ${change} ${later.isOpen ? "is open" : "lost to a later leader's entry"}.`;
}
