import { nameOf, type NodeId } from "../engine/trace/event";
import type { Law } from "./law";

/** The time that a server has to stop working after `kill()` (docs/students/interface.md#crash-restart-pause-kill). */
const GRACE_US = 1_000_000;

/** A killed server makes no calls, saves nothing and applies nothing. Idle timers are fine. */
export const killedIsSilent: Law = {
  name: "killed-is-silent",
  title: "A killed server is silent",
  source: "",
  kind: "other",
  watches: ["kill", "boot", "send", "save", "apply"],
  fold: ({ servers }) => {
    const killedAt = new Map<NodeId, number>();
    return (event) => {
      const { kind } = event;
      if (kind === "kill") killedAt.set(event.server, event.atUs);
      if (kind === "boot") killedAt.delete(event.server);
      if (kind !== "send" && kind !== "save" && kind !== "apply") return undefined;
      const at = killedAt.get(event.server);
      if (at === undefined || event.atUs <= at + GRACE_US) return undefined;
      const did = { send: "sent a message", save: "saved", apply: "applied an entry" }[kind];
      return {
        servers: [event.server],
        what: `${nameOf(event.server, servers)} was killed, but it keeps running.`,
        expected: "no calls, saves or applied entries more than 1,000 ms after kill()",
        got: `${nameOf(event.server, servers)} ${did} ${Math.round((event.atUs - at) / 1000)} ms after kill()`,
      };
    };
  },
};
