/** A dialect in which terms increase by three: 3, 6, 9, … */
import type { Law } from "../../../laws/law";
import { nameIn } from "../../../engine/trace/event";
import { dialect } from "./dialect";

const STEP = 3;

/**
 * Checks that every term is a multiple of three, and that no multiple is skipped. A server that crashes partway through
 * an event (`cut > 0`) may have entered a term that the tester never sees, so skipped multiples are allowed after such
 * a crash.
 */
const termsGrowByThree: Law = {
  name: "terms-grow-by-three",
  title: "Terms grow by three",
  source: "specific to this course",
  often: "your code still adds 1 to a candidate's term, as in the paper.",
  endsAtStall: true,
  kind: "other",
  watches: ["state", "crash"],
  fold: (run) => {
    let highest = 0;
    let mayHaveMissedTerm = false;
    return (event) => {
      if (event.kind === "crash") mayHaveMissedTerm ||= event.cut > 0;
      if (event.kind !== "state") return undefined;
      const { server, term } = event;
      const next = highest + STEP;
      if (term % STEP === 0 && (term <= next || mayHaveMissedTerm)) {
        highest = Math.max(highest, term);
        return undefined;
      }
      return {
        servers: [server],
        what: `${nameIn(run, server)} is in term ${term}, but in this course terms grow by three.`,
        expected: term > next ? `term ${next}, because the highest term so far is ${highest}` : "a multiple of 3",
        got: `term ${term}`,
      };
    };
  },
};

export const byThrees = dialect({
  name: "raft-by-threes",
  laws: [termsGrowByThree],
  explanation: "A candidate increases its term by 3 instead of 1, so the terms are 3, 6, 9, and so on.",
  after: { file: "labs/2a/README.md", find: "- **A server's term never goes back.**" },
});
