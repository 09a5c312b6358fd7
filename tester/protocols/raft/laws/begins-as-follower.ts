import { nameOf, secondsOf, type NodeId } from "../../../engine/trace/event";
import type { Law } from "../../../laws/law";

/** When, and in which incarnation, a server first became the leader of a term. */
interface Reign {
  incarnation: number;
  atUs: number;
}

/**
 * Checks that a restarted server starts as a follower (Raft §5.2), because the role isn't persistent state (Figure 2). To lead
 * again, it must win an election in a later term.
 */
export const beginsAsFollower: Law = {
  name: "begins-as-follower",
  title: "A server begins as a follower",
  source: "Raft §5.2, Figure 2",
  kinds: ["boot", "state"],
  fold: ({ servers }) => {
    const incarnations = new Map<NodeId, number>();
    const reigns = new Map<string, Reign>();
    return (event) => {
      if (event.kind === "boot") incarnations.set(event.server, event.incarnation);
      if (event.kind !== "state" || !event.isLeader) return undefined;
      const { server, term, atUs } = event;
      const incarnation = incarnations.get(server)!;
      const reign = reigns.get(`${server} ${term}`);
      if (reign === undefined) reigns.set(`${server} ${term}`, { incarnation, atUs });
      if (reign === undefined || reign.incarnation === incarnation) return undefined;
      const name = nameOf(server, servers);
      return {
        servers: [server],
        what: `${name} leads term ${term} again after a restart.`,
        expected: `a later term than ${term}, which ${name} led before its crash`,
        got: `term ${term}, which it had led since ${secondsOf(reign.atUs)}`,
      };
    };
  },
};
