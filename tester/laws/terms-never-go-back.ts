import { nameIn, type Naming, type EventOf, type NodeId } from "../engine/trace/event";
import type { ViolationDetails, Law } from "./law";

/**
 * Checks that a running server's term never decreases. Whether the term must survive a crash depends on the protocol.
 */
export const termsNeverGoBack: Law = {
  name: "terms-never-go-back",
  title: "A server's term never goes back",
  source: "",
  kind: "other",
  watches: ["boot", "state"],
  fold: (run) => {
    const lastTerms = new Map<NodeId, number>();
    return (event) => {
      if (event.kind === "boot") lastTerms.delete(event.server);
      if (event.kind !== "state") return undefined;
      const before = lastTerms.get(event.server) ?? -1;
      lastTerms.set(event.server, event.term);
      return checkTermDecrease(event, before, run);
    };
  },
};

export function checkTermDecrease(
  { server, term }: EventOf<"state">,
  before: number,
  run: Naming,
): ViolationDetails | undefined {
  if (term >= before) return undefined;
  return {
    servers: [server],
    what: `${nameIn(run, server)} goes back from term ${before} to term ${term}.`,
    expected: `a term of at least ${before}`,
    got: `term ${term}`,
  };
}
