/**
 * Converts terms and indices to plain numbers, for programs that send or save them as strings or in wrapper objects.
 */
import type { TraceEvent } from "../../../engine/trace/event";

/** Matches `"term":"12"` and `"term":{"nr":12}`, for any field that is named like one of Raft's numbers. */
const COUNTED =
  /"(\w*(?:term|epoch|era|round|index|idx|commit|ballot|view)\w*)":(?:"(\d{1,15})"|\{"\w+":(\d{1,15})\})/gi;
/** The number of messages and saves to check before concluding that a program writes only plain numbers. */
const SAMPLES = 200;

/**
 * Replaces quoted or wrapped terms and indices in a trace with plain numbers. Returns the same array if there are none.
 */
export function withNumbers(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const texts = events.flatMap((event) =>
    event.kind === "send" ? event.args : event.kind === "save" ? event.state : [],
  );
  if (!texts.slice(0, SAMPLES).some((text) => text.search(COUNTED) >= 0)) return events;
  const numbered = (json: string): string => json.replace(COUNTED, '"$1":$2$3');
  return events.map((event) => {
    if (event.kind === "send") return { ...event, args: numbered(event.args) };
    if (event.kind === "answer") return { ...event, reply: numbered(event.reply) };
    return event.kind === "save" ? { ...event, state: numbered(event.state) } : event;
  });
}
