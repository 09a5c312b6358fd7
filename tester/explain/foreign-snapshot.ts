import { brief } from "../engine/trace/brief";
import { nameOf, secondsOf, type EventOf, type TraceEvent } from "../engine/trace/event";
import { isTurn } from "../engine/trace/turns";
import type { Violation } from "../laws/violation";
import type { Finding } from "./finding";
import type { TraceView } from "./run-view";

/** A finding without its rule. The caller adds the rule, because each protocol has a different name for it. */
type SentText = Omit<Finding, "rule">;

/**
 * Blames the sender if a server saves or delivers a snapshot that it received, and the sender's disk holds a different
 * one.
 */
export function sentForeignSnapshot(run: TraceView, { law, n }: Violation): SentText | undefined {
  const last = run.events[n];
  const text = last?.kind === "save" || last?.kind === "applySnapshot" ? last.snapshot : undefined;
  if (law !== "snapshots-cover-what-was-applied" || text === undefined) return undefined;
  if (run.events.some((event) => event.kind === "snapshot" && event.snapshot === text)) return undefined;
  const message = messageBehind(last, run);
  if (message === undefined) return undefined;
  const json = message.kind === "send" ? message.args : message.reply;
  const own = run.events.slice(0, message.n).filter((event) => "server" in event && event.server === message.server);
  const saved = own.findLast((event): event is EventOf<"save"> => event.kind === "save" && !!event.snapshot);
  if (saved === undefined || !json.includes(JSON.stringify(text))) return undefined;
  if (json.includes(JSON.stringify(saved.snapshot).slice(1, -1))) return undefined;
  const boot = own.findLast((event) => event.kind === "boot" && event.n > saved.n);
  const [sender, receiver] = [message.server, message.to].map((id) => nameOf(id, run.servers));
  const restarted = boot === undefined ? "" : `, which restarted at ${secondsOf(boot.atUs)},`;
  const what = `${sender}${restarted} sends ${receiver} ${brief(JSON.stringify(text))} instead of the snapshot on its disk`;
  const at = { n: message.n, atUs: message.atUs, earlier: (boot ?? saved).n };
  return { ...at, servers: [message.server], what, isHint: true };
}

/** Returns the request or reply that a server was handling when it caused an event. */
function messageBehind(effect: TraceEvent, { items, calls }: TraceView): EventOf<"send" | "answer"> | undefined {
  const turn = items.filter(isTurn).find(({ effects }) => effects.some(({ n }) => n === effect.n));
  const trigger = turn?.trigger;
  if (trigger?.kind === "deliver") return calls.get(trigger.call)?.send;
  return trigger?.kind === "return" ? calls.get(trigger.call)?.answer : undefined;
}
