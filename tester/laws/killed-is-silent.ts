import type { LimitUse } from "../engine/cluster/limit-uses";
import { formatSeconds, nameOf, serverOf, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";
import type { Law } from "./law";

/** The time that a server has to stop working after `kill()` (docs/students/interface.md#crash-restart-pause-kill). */
const GRACE_US = 1_000_000;

function isWork(event: TraceEvent): event is EventOf<"send" | "save" | "apply"> {
  return event.kind === "send" || event.kind === "save" || event.kind === "apply";
}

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
      if (!isWork(event)) return undefined;
      const at = killedAt.get(event.server);
      if (at === undefined || event.atUs <= at + GRACE_US) return undefined;
      const did = { send: "sent a message", save: "saved", apply: "applied an entry" }[event.kind];
      const name = nameOf(event.server, servers);
      return {
        servers: [event.server],
        what: `${name} was killed, but it keeps running.`,
        expected: "no calls, saves or applied entries more than 1,000 ms after kill()",
        got: `${name} ${did} ${Math.round((event.atUs - at) / 1000)} ms after kill()`,
        meanwhile: `This was owed from ${formatSeconds(at)} on, when ${name} got kill().`,
        isBeyondLuck: true,
      };
    };
  },
};

/** Returns how long the killed servers went on working, beside the limit, or nothing if none was killed. */
export function measureSilence(events: readonly TraceEvent[]): LimitUse[] {
  const delaysUs = events
    .filter((event) => event.kind === "kill")
    .map(({ n, atUs, server }) => {
      const later = events.slice(n).filter((event) => serverOf(event) === server);
      const reboot = later.findIndex(({ kind }) => kind === "boot");
      const last = later
        .slice(0, reboot < 0 ? undefined : reboot)
        .filter(isWork)
        .at(-1);
      return (last?.atUs ?? atUs) - atUs;
    });
  const what = "ms until a killed server is silent";
  return delaysUs.length === 0 ? [] : [{ what, value: Math.max(...delaysUs) / 1_000, limit: GRACE_US / 1_000 }];
}
