import { canonical } from "../engine/trace/canonical";
import { nameIn, formatSeconds, type EventOf } from "../engine/trace/event";
import { truncateToDifference } from "../engine/trace/brief";
import type { Law } from "./law";

/** State Machine Safety (Raft §5.4.3, Figure 3): no two servers apply different commands at the same index. */
export const sameCommandSameIndex: Law = {
  name: "same-command-same-index",
  title: "All servers apply the same command at the same index",
  source: "Raft §5.4.3",
  kind: "wrong result",
  watches: ["apply"],
  fold: (run) => {
    const first = new Map<number, EventOf<"apply">>();
    return (event) => {
      if (event.kind !== "apply") return undefined;
      const { server, index, command } = event;
      const earlier = first.get(index);
      if (earlier === undefined) first.set(index, event);
      if (earlier === undefined || earlier.command === command) return undefined;
      const earlierText = canonical(earlier.command);
      const text = canonical(command);
      if (earlierText === text) return undefined;
      const a = earlier.server === server ? "it" : nameIn(run, earlier.server);
      const b = nameIn(run, server);
      const [expected, got] = truncateToDifference(earlierText, text);
      return {
        servers: [earlier.server, server],
        what: `At index ${index}, ${b} applies a different command than ${a} did at ${formatSeconds(earlier.atUs)}.`,
        expected,
        got,
      };
    };
  },
};
