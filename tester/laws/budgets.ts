import { nameOf } from "../engine/trace/event";
import type { Law } from "./law";

/**
 * Fails a server that exceeds a work limit. The limits are deterministic, so it fails at the same event on every
 * machine.
 */
export const budgets: Law = {
  name: "budget",
  title: "Your code must stay within the tester's limits",
  source: "",
  isSafety: false,
  kind: "other",
  watches: ["overrun"],
  fold:
    ({ servers }) =>
    (event) => {
      if (event.kind !== "overrun") return undefined;
      const { server, limit, unit } = event;
      return {
        servers: [server],
        what: `${nameOf(server, servers)} exceeded a limit: more than ${limit.toLocaleString("en-US")} ${unit}.`,
        expected: "",
        got: "",
      };
    },
};
