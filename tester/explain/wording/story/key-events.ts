/** Words the key events of a failed run, which the report lists under "What led to this". */
import type { TraceEvent } from "../../../engine/trace/event";
import { EventDescriber, type MessageWords } from "../../../engine/trace/event-describer";
import type { KeyEvent } from "../../diagnosis";
import type { TraceIndex } from "../../trace-index";

const LINES_MAX = 12;

/**
 * Returns a line for the most important events that have a sentence, in trace order. The lines only say what happened,
 * and the finding says what was wrong.
 *
 * @param ranked the most important event comes first
 */
export function tellKeyEvents(ranked: readonly TraceEvent[], run: TraceIndex, words?: MessageWords): KeyEvent[] {
  const lines = toLines(ranked, new EventDescriber(run.events, run.servers, words, run.name));
  return foldRepeats(lines.slice(0, LINES_MAX).sort((a, b) => a.n - b.n));
}

/** Leaves out the events that have no sentence. */
export function toLines(events: readonly TraceEvent[], describer: EventDescriber): KeyEvent[] {
  return events.flatMap((event) => {
    const text = describer.sentence(event);
    return text === undefined ? [] : { n: event.n, atUs: event.atUs, text };
  });
}

/** Collapses consecutive identical lines into the first one, with a count. */
export function foldRepeats(lines: readonly KeyEvent[]): KeyEvent[] {
  return lines.flatMap((line, i) => {
    if (line.text === lines[i - 1]?.text) return [];
    let times = 1;
    while (lines[i + times]?.text === line.text) times++;
    return times === 1 ? line : { ...line, text: `${line.text} (${times} times)` };
  });
}
