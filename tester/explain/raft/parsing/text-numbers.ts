/**
 * Converts terms and indices to plain numbers, for programs that send or save them as strings or in wrapper objects.
 */
import type { TraceEvent } from "../../../engine/trace/event";

/** Matches `"term":"12"` and `"term":{"nr":12}`, for any field that is named like one of Raft's numbers. */
const WRAPPED_NUMBER =
  /"(\w*(?:term|epoch|era|round|index|idx|commit|ballot|view)\w*)":(?:"(\d{1,15})"|\{"\w+":(\d{1,15})\})/gi;
/** The number of messages and saves to check before concluding that a program writes only plain numbers. */
const SAMPLES = 200;

/**
 * Replaces quoted or wrapped terms and indices in a trace with plain numbers. Returns the same array if there are none.
 */
export function withPlainNumbers(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const texts = events.flatMap((event) =>
    event.kind === "send" ? event.args : event.kind === "save" ? event.state : [],
  );
  if (!texts.slice(0, SAMPLES).some((text) => text.search(WRAPPED_NUMBER) >= 0)) return events;
  const unwrapNumbers = (json: string) => json.replace(WRAPPED_NUMBER, '"$1":$2$3');
  return events.map((event) => {
    if (event.kind === "send") return { ...event, args: unwrapNumbers(event.args) };
    if (event.kind === "answer") return { ...event, reply: unwrapNumbers(event.reply) };
    return event.kind === "save" ? { ...event, state: unwrapNumbers(event.state) } : event;
  });
}
