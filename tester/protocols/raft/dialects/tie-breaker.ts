/** In an even cluster, half of the servers are a majority if S0 is one of them. */
import { answeredByTheService } from "../../../laws/answered-by-the-service";
import { committedByAMajority } from "../../../laws/committed-by-a-majority";
import type { Law } from "../../../laws/law";
import { HALF } from "../../../engine/cluster/protocol-differences";
import { electedByAMajority } from "../laws/elected-by-a-majority";
import { dialect } from "./dialect";

/** What half of the cluster owes is a demand like others, which only this dialect makes. Here it has the rule's own words. */
const server0BreaksTies: Law = {
  name: "server-0-breaks-ties",
  title: "Server 0 breaks ties",
  source: "a rule of this course",
  often: "half of the servers are never a majority, as in the paper.",
  kinds: ["unmet"],
  fold: () => (event) => {
    if (event.kind !== "unmet" || !event.expected.includes(HALF)) return undefined;
    const { servers, expected, got } = event;
    const what =
      event.demand === "leader"
        ? `Half of the cluster, with S0, elects no leader, but in this course it is a majority.`
        : `Half of the cluster, with S0, agrees on nothing, but in this course it is a majority.`;
    return { servers, what, expected, got };
  },
};

/** Who was heard of counts servers. In an even cluster these laws would ask for one more than the rule does. */
function inOddClusters(law: Law): Law {
  return { ...law, fold: (run, before) => (run.servers % 2 === 0 ? () => undefined : law.fold(run, before)) };
}

export const tieBreaker = dialect({
  name: "raft-tie-breaker",
  laws: [server0BreaksTies, ...[electedByAMajority, committedByAMajority, answeredByTheService].map(inOddClusters)],
  without: ["majority-elects", "majority-commits"],
  differences: { tieBreaker: "In this dialect, half of an even cluster is a majority if S0 is in it." },
  explanation:
    "In a cluster with an even number of servers, half of them are a majority if server 0 is one of them. This holds for votes " +
    "and for copies of an entry.",
  after: { file: "labs/2a/README.md", find: "- **There is no new leader without a majority.**" },
});
