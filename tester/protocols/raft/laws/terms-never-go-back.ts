import { stepBack } from "../../../laws/terms-never-go-back";
import type { Law, ViolationDetails } from "../../../laws/law";
import type { EventOf, NodeId } from "../../../engine/trace/event";
import { RevealedTerms } from "./revealed-terms";
import { RunningTime } from "./running-time";

/**
 * A server that keeps sending messages this long after it entered a term must have saved that term, even if it batches
 * saves. The time for which it was paused doesn't count.
 */
const SAVED_WITHIN_US = 1_000_000;

/** One server's term, as `getState` reported it. */
interface StatedTerm {
  term: number;
  sinceUs: number;
  /**
   * The highest term that must survive a crash, because the server was still sending messages long after entering it.
   */
  lasting: number;
  /** The highest term before a crash. The server may forget this term, unless it has revealed it to another server. */
  lost: number;
}

/**
 * Checks that a server's term never decreases (Raft §5.1). This also holds across a crash, because the term is saved
 * before the server replies (Figure 2). But a term that the server hasn't revealed may be lost. A term counts as
 * revealed once a reply that carries it has arrived. Because the tester can't read every reply format, a term also
 * counts as revealed if the server kept sending messages long after entering it.
 */
export const termsNeverGoBack: Law = {
  name: "terms-never-go-back",
  title: "A server's term never goes back",
  source: "Raft §5.1",
  kinds: ["send", "answer", "return", "crash", "boot", "state", "stall", "pause", "resume"],
  fold: ({ servers }) => {
    const shown = new Map<NodeId, StatedTerm>();
    const revealed = new RevealedTerms(servers);
    const clock = new RunningTime();
    /** The servers on which a stall may have delayed a save. */
    const stalled = new Set<NodeId>();
    /** The servers that haven't reported a term since a restart. */
    const restarted = new Set<NodeId>();
    /** The term to which a server last fell without a restart. */
    const fallen = new Map<NodeId, number>();
    const check = (event: EventOf<"state">): ViolationDetails | undefined => {
      const { server, term } = event;
      const atUs = clock.usOf(event);
      const known = shown.get(server) ?? { term: -1, sinceUs: atUs, lasting: 0, lost: 0 };
      const { term: before, lost } = known;
      shown.set(server, { ...known, term, sinceUs: term === before ? known.sinceUs : atUs, lost: 0 });
      const step = stepBack(event, term < lost ? Math.max(before, revealed.highest(server)) : before, servers);
      if (!restarted.delete(server) && step !== undefined) fallen.set(server, term);
      // A server that has saved its lower term also restores it, or one that it has entered since.
      return step && term >= (fallen.get(server) ?? Infinity) ? { ...step, clause: "lower-term" } : step;
    };
    return (event) => {
      const { kind } = event;
      revealed.see(event);
      clock.see(event);
      if (kind === "stall") stalled.add(event.server);
      if ((kind === "send" || kind === "answer") && !stalled.has(event.server)) {
        const known = shown.get(event.server);
        if (known !== undefined && clock.usOf(event) >= known.sinceUs + SAVED_WITHIN_US) known.lasting = known.term;
      }
      if (kind === "boot") {
        const known = shown.get(event.server);
        if (known !== undefined) {
          known.lost = Math.max(known.lost, known.term);
          known.term = known.lasting;
          restarted.add(event.server);
        }
      }
      return kind === "state" ? check(event) : undefined;
    };
  },
};
