import { stepBack } from "../../../laws/terms-never-go-back";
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
    const shown = new Map<NodeId, number>();
    /** The term that each server last reported before a restart. */
    const lost = new Map<NodeId, number>();
    const revealed = new RevealedTerms(run.servers);
    /** The term to which a server last fell without a restart. */
    const fallen = new Map<NodeId, number>();
    const check = (event: EventOf<"state">): ViolationDetails | undefined => {
      const { server, term } = event;
      const before = shown.get(server);
      shown.set(server, term);
      const least = before ?? (term < (lost.get(server) ?? 0) ? revealed.highest(server) : 0);
      const step = stepBack(event, least, run);
      if (before !== undefined && step !== undefined) fallen.set(server, term);
      // A server that has saved its lower term also restores it, or one that it has entered since.
      return step && term >= (fallen.get(server) ?? Infinity) ? { ...step, clause: "lower-term" } : step;
    };
    return (event) => {
      revealed.see(event);
      if (event.kind === "boot" && shown.has(event.server)) {
        lost.set(event.server, shown.get(event.server)!);
        shown.delete(event.server);
      }
      return event.kind === "state" ? check(event) : undefined;
    };
  },
};
