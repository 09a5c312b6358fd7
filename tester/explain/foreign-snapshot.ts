/**
 * Finds the sender behind a snapshot that no service ever made, for the diagnosis of a failed run. For example, a
 * leader that doesn't restore its snapshot after a restart may send a wrong one. The violation then shows only on the
 * receiver.
 */
import type { EventOf } from "../engine/trace/event";
import type { Violation } from "../laws/violation";
import type { Finding } from "./finding";
import type { TraceIndex } from "./trace-index";

export interface ForeignSnapshot {
  kind: "foreign-snapshot";
  message: EventOf<"send" | "answer">;
  snapshot: string;
  /** The sender's restart between its last saved snapshot and the message. */
  boot: EventOf<"boot"> | undefined;
}

/** A finding without its rule. The caller adds the rule, because each protocol has a different name for it. */
type FindingWithoutRule = Omit<Finding<string, ForeignSnapshot>, "rule">;

/**
 * Blames the sender if a server saves or delivers a snapshot that it received, and the sender's disk holds a different
 * one.
 */
export function findForeignSnapshot(run: TraceIndex, { law, n }: Violation): FindingWithoutRule | undefined {
  const violatingEvent = run.events[n];
  const text =
    violatingEvent?.kind === "save" || violatingEvent?.kind === "applySnapshot" ? violatingEvent.snapshot : undefined;
  if (law !== "snapshots-cover-what-was-applied" || text === undefined) return undefined;
  // A service did make this snapshot, so it isn't foreign.
  if (run.events.some((event) => event.kind === "snapshot" && event.snapshot === text)) return undefined;
  const message = run.sendingOf(run.turnOf(violatingEvent)!.trigger);
  if (message === undefined) return undefined;
  const json = message.kind === "send" ? message.args : message.reply;
  const saved = run.eventsOf("save", message.server, 0, message.n).findLast(({ snapshot }) => snapshot);
  // Blame the sender only if it had saved a snapshot, and its message carried the foreign one and not the saved one.
  if (saved === undefined || !json.includes(JSON.stringify(text))) return undefined;
  if (json.includes(JSON.stringify(saved.snapshot).slice(1, -1))) return undefined;
  const boot = run.eventsOf("boot", message.server, saved.n, message.n).at(-1);
  const at = { n: message.n, atUs: message.atUs, earlier: (boot ?? saved).n };
  return {
    ...at,
    servers: [message.server],
    mistake: { kind: "foreign-snapshot", message, snapshot: text, boot },
    isHint: true,
  };
}
