import { nameIn, formatSeconds, type NodeId } from "../../../engine/trace/event";
import type { Law } from "../../../laws/law";

/** When, and in which incarnation, a server first became the leader of a term. */
interface Reign {
  incarnation: number;
  atUs: number;
  /** Whether another server or the service may know of it. */
  isRevealed: boolean;
}

/**
 * Checks that a restarted server starts as a follower (Raft §5.2), because the role isn't persistent state (Figure 2).
 * To lead again, it must win an election in a later term. A server that needs only its own vote may forget an election,
 * as long as it hasn't sent or applied anything since. It may have been about to save.
 */
export const beginsAsFollower: Law = {
  name: "begins-as-follower",
  title: "A server begins as a follower",
  source: "Raft §5.2, Figure 2",
  kind: "other",
  watches: ["boot", "state", "send", "answer", "apply"],
  fold: (run, _, { committed: majority }) => {
    const incarnations = new Map<NodeId, number>();
    const reigns = new Map<string, Reign>();
    const currentReigns: (Reign | undefined)[] = [];
    /** The servers that have reported no state since their boot. */
    const booting = new Set<NodeId>();
    return (event) => {
      const { kind } = event;
      if (kind === "boot") {
        incarnations.set(event.server, event.incarnation);
        currentReigns[event.server] = undefined;
        booting.add(event.server);
      }
      if (kind === "send" || kind === "answer" || kind === "apply") {
        const reign = currentReigns[event.server];
        if (reign !== undefined) reign.isRevealed = true;
      }
      if (kind !== "state") return undefined;
      const isFirstState = booting.delete(event.server);
      if (!event.isLeader) return undefined;
      const { server, term, atUs } = event;
      const incarnation = incarnations.get(server)!;
      const reign = reigns.get(`${server} ${term}`);
      // This is the server's first reign in this term, or an earlier one that nobody can know of. A reign that needed
      // other servers' votes is known to them from the start.
      if (!reign?.isRevealed) {
        currentReigns[server] = { incarnation, atUs, isRevealed: !majority.isMadeBy([server]) };
        reigns.set(`${server} ${term}`, currentReigns[server]);
        return undefined;
      }
      if (reign.incarnation === incarnation) return undefined;
      const name = nameIn(run, server);
      return {
        servers: [server],
        what: `${name} leads term ${term} again after a restart.`,
        expected: `a later term than ${term}, which ${name} led before its crash`,
        got: `term ${term}, which it had led since ${formatSeconds(reign.atUs)}`,
        // A server that reports leadership right after its boot has only saved its role, which is a milder case (a
        // clause) that a course may choose not to check. One that wins the same term twice forgets its term, or never
        // raises it.
        ...(isFirstState && { clause: "saved-role" }),
      };
    };
  },
};
