import { checkTermDecrease } from "../../../laws/terms-never-go-back";
import type { Law, ViolationDetails } from "../../../laws/law";
import type { EventOf, NodeId } from "../../../engine/trace/event";
import { RevealedTerms } from "./revealed-terms";

/**
 * Checks that a server's term never decreases (Raft §5.1). This also holds across a crash, because the term is saved
 * before the server replies (Figure 2). But a term that the server hasn't revealed may be lost. A term counts as
 * revealed once a reply that carries it has arrived.
 */
export const termsNeverGoBack: Law = {
  name: "terms-never-go-back",
  title: "A server's term never goes back",
  source: "Raft §5.1",
  kind: "other",
  watches: ["send", "answer", "return", "crash", "boot", "state"],
  fold: (run) => {
    /** The term that each server last reported. A server that has reported none since its restart has no entry. */
    const lastTerms = new Map<NodeId, number>();
    /** The term that each server last reported before a restart. */
    const termsBeforeRestart = new Map<NodeId, number>();
    const revealed = new RevealedTerms(run.servers);
    /** The term to which a server last fell without a restart. */
    const loweredTerms = new Map<NodeId, number>();
    const check = (event: EventOf<"state">): ViolationDetails | undefined => {
      const { server, term } = event;
      const previousTerm = lastTerms.get(server);
      lastTerms.set(server, term);
      // While a server runs, its term must not fall below its previous one. After a restart it may come back with a
      // lower term, but not lower than one that it has revealed.
      const minTerm = previousTerm ?? (term < (termsBeforeRestart.get(server) ?? 0) ? revealed.highest(server) : 0);
      const violation = checkTermDecrease(event, minTerm, run);
      if (previousTerm !== undefined && violation !== undefined) loweredTerms.set(server, term);
      // A decrease in a running server is a milder case (the clause "lower-term") that a course may choose not to
      // check. The run then continues, and the server may save the lower term and restore it after a crash. That is the
      // same mistake, so it gets the same clause.
      return violation && term >= (loweredTerms.get(server) ?? Infinity)
        ? { ...violation, clause: "lower-term" }
        : violation;
    };
    return (event) => {
      revealed.see(event);
      if (event.kind === "boot" && lastTerms.has(event.server)) {
        termsBeforeRestart.set(event.server, lastTerms.get(event.server)!);
        lastTerms.delete(event.server);
      }
      return event.kind === "state" ? check(event) : undefined;
    };
  },
};
