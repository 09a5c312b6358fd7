/** Converts the events of a trace to and from lines of JSON. */
import type { JsonText, TraceEvent } from "./event";
import { encodeFrequentEvent } from "./frequent";

/** The fields that already hold JSON text. They are written to the line verbatim, not quoted again. */
const RAW_FIELDS = ["args", "reply", "command"] as const;

/**
 * Encodes an event as one line of JSON, without the newline. `n`, `atUs` and `kind` come first, then the rest in order.
 */
export function encode(event: TraceEvent): string {
  if (event.kind !== "fault") return encodeFrequentEvent(event) ?? encodeAnyEvent(withoutTransientFields(event));
  // Store only these fields. fault-text.ts recovers the others from `text`.
  const { n, atUs, kind, verb, fault, text } = event;
  return JSON.stringify({ n, atUs, kind, verb, fault, text });
}

/** Leaves out the fields that only the run itself reads. Its outcome keeps what later code needs of them. */
function withoutTransientFields(event: TraceEvent): TraceEvent {
  switch (event.kind) {
    case "unmet":
      return {
        ...event,
        law: undefined,
        withinMs: undefined,
        traffic: undefined,
        isBeyondLuck: undefined,
        meanwhile: undefined,
        debt: undefined,
      };
    case "throw":
      return { ...event, error: { ...event.error, halt: undefined } };
    case "stall":
      return { ...event, rpcs: undefined };
    case "log":
      return event.isDoubt ? { ...event, isDoubt: undefined } : event;
    default:
      return event;
  }
}

/** Encodes an event of any kind. This is the general, slower path of {@link encode}. */
export function encodeAnyEvent(event: TraceEvent): string {
  let line = `{"n":${event.n},"atUs":${event.atUs},"kind":"${event.kind}"`;
  const fields = event as unknown as Record<string, unknown>;
  for (const name in fields) {
    if (name === "n" || name === "atUs" || name === "kind") continue;
    const value = fields[name];
    if (value === undefined) continue;
    line += `,"${name}":`;
    // Comparing each name is faster than searching RAW_FIELDS.
    const isRaw = name === "args" || name === "reply" || name === "command";
    line += isRaw ? (value as JsonText) : typeof value === "number" ? value : JSON.stringify(value);
  }
  return line + "}";
}

/** Decodes a line written by {@link encode}. A decoded fault has only its stored fields. */
export function decode(line: string): TraceEvent {
  const event = JSON.parse(line) as Record<string, unknown>;
  for (const name of RAW_FIELDS) {
    if (name in event) event[name] = JSON.stringify(event[name]);
  }
  return event as unknown as TraceEvent;
}
