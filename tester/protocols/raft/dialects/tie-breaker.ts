/** A dialect in which half of an even-sized cluster counts as a majority if that half includes S0. */
import type { Law } from "../../../laws/law";
import { dialect } from "./dialect";

/**
 * Reports an unmet demand as a violation of this law if the half of the cluster that includes S0 failed to elect or
 * commit.
 */
const server0BreaksTies: Law = {
  name: "server-0-breaks-ties",
  title: "Server 0 breaks ties",
  source: "specific to this course",
  often: "your code still requires a strict majority, as in the paper.",
  isSafety: false,
  kind: "deadline",
  watches: ["unmet"],
  fold: () => (event) => {
    if (event.kind !== "unmet" || !event.isTie) return undefined;
    const { servers, expected, got } = event;
    const what =
      event.demand === "leader"
        ? `The half of the cluster that includes S0 elects no leader, but in this course it is a majority.`
        : `The half of the cluster that includes S0 commits nothing, but in this course it is a majority.`;
    return { servers, what, expected, got };
  },
};

export const tieBreaker = dialect({
  name: "raft-tie-breaker",
  laws: [server0BreaksTies],
  // The diagnosis checks this rule by counting acknowledgments, and doesn't know that an acknowledgment from S0 counts
  // twice.
  without: ["majority-commits"],
  voting: { votes: (server, servers) => (server === 0 && servers % 2 === 0 ? 2 : 1) },
  explanation:
    "In a cluster with an even number of servers, half of them are a majority if server 0 is one of them. This holds for votes " +
    "and for copies of an entry.",
  after: { file: "labs/2a/README.md", find: "- **There is no new leader without a majority.**" },
});
