/**
 * Compresses a run for a page. Saved states, messages and inspected fields are long, and change little from one event
 * to the next, so each long string is stored as a diff against the previous one of the same kind. The packed data is
 * then deflated.
 */
import { getOrInsert } from "../../base/get-or-insert";
import { ChangingText, type TextChange } from "../../base/text/changing-text";
import type { TraceEvent } from "../../engine/trace/event";
import type { TimelineData } from "./timeline-data";

/** Strings up to this length are stored in full. */
const WHOLE_MAX = 40;

/** The fields of events that can be long. */
const LONG_FIELDS = ["args", "reply", "command", "state", "snapshot", "text", "value"] as const;

type PackedFields = { [name: string]: unknown };

function eventSlot(event: PackedFields, name: string): string {
  return `${String(event.kind)} ${name} ${String(event.server)}`;
}

/** Remembers the last long string of each kind. Packing and unpacking must visit the strings in the same order. */
class LastStrings {
  private readonly texts = new Map<string, ChangingText>();

  pack(slot: string, text: unknown): unknown {
    return typeof text === "string" && text.length > WHOLE_MAX ? this.textIn(slot).changeTo(text) : text;
  }

  unpack(slot: string, packed: unknown): unknown {
    return Array.isArray(packed) ? this.textIn(slot).apply(packed as TextChange) : packed;
  }

  private textIn(slot: string): ChangingText {
    return getOrInsert(this.texts, slot, () => new ChangingText());
  }
}

export function packTimeline(data: TimelineData): string {
  const lastStrings = new LastStrings();
  const events = data.events.map((event) => {
    const { n: _, ...fields } = event as TraceEvent & PackedFields;
    for (const name of LONG_FIELDS)
      if (name in fields) fields[name] = lastStrings.pack(eventSlot(fields, name), fields[name]);
    return fields;
  });
  const states = data.states.map(({ n, server, fields }) => [n, server, lastStrings.pack(`fields ${server}`, fields)]);
  return JSON.stringify({ ...data, events, states });
}

export function unpackTimeline(json: string): TimelineData {
  const data = JSON.parse(json) as { omitted: number; events: PackedFields[]; states: [number, number, unknown][] };
  const lastStrings = new LastStrings();
  data.events.forEach((event, i) => {
    for (const name of LONG_FIELDS)
      if (name in event) event[name] = lastStrings.unpack(eventSlot(event, name), event[name]);
    event.n = data.omitted + i;
  });
  const states = data.states.map(([n, server, text]) => ({
    n,
    server,
    fields: lastStrings.unpack(`fields ${server}`, text),
  }));
  return { ...data, states } as unknown as TimelineData;
}
