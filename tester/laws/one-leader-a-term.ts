import { nameIn, formatSeconds, type NodeId } from "../engine/trace/event";
import type { Law } from "./law";

/** Election Safety (Raft §5.2, Figure 3): a term has at most one leader, ever. */
export const oneLeaderATerm: Law = {
  name: "one-leader-a-term",
  title: "At most one leader per term",
  source: "Raft §5.2",
  kind: "wrong result",
  watches: ["state"],
  fold: (run) => {
    const leaderOf = new Map<number, { server: NodeId; atUs: number }>();
    return (event) => {
      if (event.kind !== "state" || !event.isLeader) return undefined;
      const { server, term, atUs } = event;
      const first = leaderOf.get(term);
      if (first === undefined) {
        leaderOf.set(term, { server, atUs });
        return undefined;
      }
      if (first.server === server) return undefined;
      const a = nameIn(run, first.server);
      const b = nameIn(run, server);
      return {
        servers: [first.server, server],
        what: `${a} and ${b} are both leaders of term ${term}.`,
        expected: `only one leader in term ${term}`,
        got: `${a} at ${formatSeconds(first.atUs)}, ${b} at ${formatSeconds(atUs)}`,
      };
    };
  },
};
