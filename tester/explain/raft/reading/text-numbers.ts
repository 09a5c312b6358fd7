/** Programs may send and save terms and indices as text, or in objects of their own: these are read as the numbers they are. */
import type { TraceEvent } from "../../../engine/trace/event";

/** `"term":"12"` and `"term":{"nr":12}`, where the name is one for a number of Raft. */
const COUNTED =
  /"(\w*(?:term|epoch|era|round|index|idx|commit|ballot|view)\w*)":(?:"(\d{1,15})"|\{"\w+":(\d{1,15})\})/gi;
/** Messages and saves that are looked at before a program counts as one that writes all numbers plainly. */
const LOOKED_AT = 200;

/** The trace with plain numbers in their place, or the trace itself. */
export function withNumbers(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const texts = events.flatMap((event) =>
    event.kind === "send" ? event.args : event.kind === "save" ? event.state : [],
  );
  if (!texts.slice(0, LOOKED_AT).some((text) => text.search(COUNTED) >= 0)) return events;
  const numbered = (json: string): string => json.replace(COUNTED, '"$1":$2$3');
  return events.map((event) => {
    if (event.kind === "send") return { ...event, args: numbered(event.args) };
    if (event.kind === "answer") return { ...event, reply: numbered(event.reply) };
    return event.kind === "save" ? { ...event, state: numbered(event.state) } : event;
  });
}
