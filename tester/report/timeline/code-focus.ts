/**
 * Chooses the line to scroll to when the timeline page shows the code that sent or received a message. A turn (a node's
 * handling of one event) may run much other code before it gets to that line.
 */
import { methodName, type EventOf, type TraceEvent } from "../../engine/trace/event";
import type { MessageEnd } from "./step-ends";
import type { CodeSection } from "./timeline-data";

type Position = [section: CodeSection, line: number];

const LAST_WORDS_OF_STRINGS = /\w+(?=["'`])/g;
/** A function with at most this many lines only passes a request on. */
const WRAPPER_LINES = 5;

/**
 * Sets the `focus` (the line to scroll to) of one of the sections, each of which has the lines that ran in one
 * function. The default is the first line of the first section.
 */
export function markFocus(sections: readonly CodeSection[], end: MessageEnd, events: readonly TraceEvent[]): void {
  const [section, line] = findFocus(sections, end, events) ?? [sections.at(0), 0];
  if (section !== undefined) section.focus = line;
}

/** Sending a request and reading its reply both focus on its call. Receiving a request focuses on its handler. */
function findFocus(
  sections: readonly CodeSection[],
  { event, turn: { trigger, effects } }: MessageEnd,
  events: readonly TraceEvent[],
): Position | undefined {
  const message = event.kind === "send" ? event : trigger?.kind === "fire" ? effects.find(isSend) : trigger;
  const request = message && "call" in message && events.filter(isSend).find(({ call }) => call === message.call);
  if (!request) return undefined;
  const method = methodName(request.method).toLowerCase();
  if (message.kind === "deliver") {
    const handler = sections.find((each) => each.name?.toLowerCase() === method);
    return handler && [handler, 0];
  }
  const call = findCall(sections, method);
  return call && (message.kind === "send" ? call : [call[0], 0]);
}

function isSend(event: TraceEvent): event is EventOf<"send"> {
  return event.kind === "send";
}

/** Finds the line that names a method in a string. If a short wrapper function has it, prefers the wrapper's call. */
function findCall(sections: readonly CodeSection[], method: string): Position | undefined {
  const call = findLine(sections, (text) => text.toLowerCase().match(LAST_WORDS_OF_STRINGS)?.includes(method) ?? false);
  const wrapper = call && call[0].lines.length <= WRAPPER_LINES ? call[0].name : undefined;
  const others = sections.filter((each) => each !== call?.[0]);
  return (wrapper === undefined ? undefined : findLine(others, (text) => text.includes(`${wrapper}(`))) ?? call;
}

function findLine(sections: readonly CodeSection[], matches: (text: string) => boolean): Position | undefined {
  const positions = sections.map((each): Position => [each, each.lines.findIndex(({ text }) => matches(text))]);
  return positions.find(([, line]) => line >= 0);
}
