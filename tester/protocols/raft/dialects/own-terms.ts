/** A dialect in which each term belongs to one server, and only that server may lead it. */
import type { Law } from "../../../laws/law";
import { nameIn } from "../../../engine/trace/event";
import { dialect } from "./dialect";

/** Checks that server i of n leads only the terms t with t % n = i. */
const termsHaveOwners: Law = {
  name: "terms-have-owners",
  title: "A server leads only its own terms",
  source: "specific to this course",
  often: "your code still adds 1 to a candidate's term, as in the paper.",
  kind: "wrong result",
  watches: ["state"],
  fold: (run) => {
    return (event) => {
      if (event.kind !== "state" || !event.isLeader || event.term % run.servers === event.server) return undefined;
      const { server, term } = event;
      const [leader, owner] = [server, term % run.servers].map((id) => nameIn(run, id));
      return {
        servers: [server],
        what: `${leader} leads term ${term}, but in this course that term belongs to ${owner}.`,
        expected: `one of ${leader}'s terms (term % ${run.servers} = ${server})`,
        got: `term ${term} (${term} % ${run.servers} = ${term % run.servers})`,
      };
    };
  },
};

export const ownTerms = dialect({
  name: "raft-own-terms",
  laws: [termsHaveOwners],
  explanation:
    "In a cluster of `n` servers, term `t` belongs to server `t % n`. A candidate moves to the next term that belongs to it. " +
    "With three servers, the terms of server 1 are 1, 4, 7, and so on.",
  after: { file: "labs/2a/README.md", find: "- **A server's term never goes back.**" },
});
