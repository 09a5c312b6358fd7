/**
 * Lists the points at which a run could have gone differently: a message lost, delayed or duplicated, a crash, or a
 * timer fired early. A systematic search tries each of them as an edit to the run.
 */
import { getOrInsert } from "../base/get-or-insert";
import { sha256 } from "../base/platform/sha256";
import type { Edit } from "../engine/trace/edit";
import type { NodeId, TraceEvent } from "../engine/trace/event";
import { isMethodCall, formatMethodCall } from "../engine/trace/method-calls";
import type { Trace } from "../engine/trace/trace";

/** A point where a run could have gone differently: an edit, and the event at which it takes effect. */
export interface Choice {
  n: number;
  edit: Edit;
}

export interface RunChoices {
  choices: Choice[];
  /** A fingerprint. Two runs with the same shape differ at most in the order of independent events. */
  shape: string;
}

/** A timer shorter than this isn't worth firing early. */
const LONG_TIMER_US = 20_000;

/** Returns the choices in the run's first `within` events. */
export function findChoices(trace: Trace, within: number, mayCrash: boolean): RunChoices {
  const counts = new Map<string, number>();
  const nextNumber = (what: string, first: number): number => {
    const number = counts.get(what) ?? first;
    counts.set(what, number + 1);
    return number;
  };
  const choices: Choice[] = [];
  for (const event of trace.events.slice(0, within)) {
    const offer = (edit: Edit): void => void choices.push({ n: event.n, edit });
    if (mayCrash && isVisibleEffect(event))
      offer({ kind: "crash", server: event.server, number: nextNumber(`effects ${event.server}`, 1) });
    if (event.kind === "send" || event.kind === "answer") {
      const message = { from: event.server, to: event.to, number: nextNumber(`link ${event.server} ${event.to}`, 0) };
      if (event.server === event.to) continue;
      offer({ kind: "lose", ...message });
      offer({ kind: "delay", ...message });
      if (event.kind === "send") offer({ kind: "double", ...message });
    }
    if (event.kind === "arm") {
      const number = nextNumber(`timers ${event.server}`, 1);
      if (event.delayUs >= LONG_TIMER_US) offer({ kind: "expire", server: event.server, number });
    }
  }
  return { choices, shape: hashShape(trace) };
}

function isVisibleEffect(event: TraceEvent): event is TraceEvent & { server: NodeId } {
  return ["send", "save", "answer", "apply", "applySnapshot"].includes(event.kind);
}

/**
 * Hashes each server's inputs in order, ignoring times and global call numbers. The inputs determine what the server
 * did.
 */
function hashShape(trace: Trace): string {
  const inputs = new Map<NodeId, string[]>();
  const requests = new Map<number, string>();
  const replies = new Map<number, string>();
  for (const event of trace.events) {
    if (event.kind === "send") requests.set(event.call, `${event.method} ${event.args}`);
    else if (event.kind === "answer") replies.set(event.call, event.reply);
    const input = describeInput(event, requests, replies);
    if (input === undefined || !("server" in event)) continue;
    getOrInsert(inputs, event.server, () => []).push(input);
  }
  const servers = [...inputs].sort(([a], [b]) => a - b).map(([server, texts]) => `${server}\n${texts.join("\n")}`);
  return sha256([servers.join("\n")], "base64");
}

/** Describes an event as its server receives it. Returns undefined if the event isn't an input. */
function describeInput(
  event: TraceEvent,
  requests: ReadonlyMap<number, string>,
  replies: ReadonlyMap<number, string>,
): string | undefined {
  switch (event.kind) {
    case "boot":
    case "kill":
    case "pause":
    case "resume":
      return event.kind;
    case "crash":
      return `crash ${event.kept}`;
    case "deliver":
      return `deliver ${event.from} ${requests.get(event.call)}`;
    case "return":
      return `return ${event.from} ${requests.get(event.call)} ${replies.get(event.call)}`;
    case "noreply":
      return `noreply ${event.to} ${requests.get(event.call)}`;
    case "fire":
      return `fire ${event.timer}`;
    case "start":
      return `start ${event.command}`;
    case "snapshot":
      return `snapshot ${event.index}`;
    default:
      return isMethodCall(event) ? formatMethodCall(event) : undefined;
  }
}
