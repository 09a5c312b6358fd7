/**
 * Chooses the line to scroll to when the timeline page shows the code that sent or received a message. A turn (a node's
 * handling of one event) may run much other code before it gets to that line.
 */
import { methodName, type TraceEvent } from "../../engine/trace/event";
import type { MessageEnd } from "./step-ends";
import type { CodeSection } from "./timeline-data";

type Position = [section: CodeSection, line: number];

const RPC = /\.call\(/i;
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

/** Sending a request and reading its reply both focus on the RPC call. Receiving a request focuses on its handler. */
function findFocus(
  sections: readonly CodeSection[],
  { event, turn: { trigger } }: MessageEnd,
  events: readonly TraceEvent[],
): Position | undefined {
  if (event.kind === "send" || trigger?.kind === "fire") return findCall(sections);
  if (trigger?.kind === "return" || trigger?.kind === "noreply") {
    const call = findCall(sections);
    return call && [call[0], 0];
  }
  if (trigger?.kind !== "deliver") return undefined;
  const send = events.filter((each) => each.kind === "send").find(({ call }) => call === trigger.call)!;
  const handler = sections.find((each) => each.name?.toLowerCase() === methodName(send.method).toLowerCase());
  return handler && [handler, 0];
}

/**
 * Finds the line that makes an RPC. If that line is in a short wrapper function, prefers the line that calls the
 * wrapper.
 */
function findCall(sections: readonly CodeSection[]): Position | undefined {
  const call = findLine(sections, (text) => RPC.test(text));
  const wrapper = call && call[0].lines.length <= WRAPPER_LINES ? call[0].name : undefined;
  const others = sections.filter((each) => each !== call?.[0]);
  return (wrapper === undefined ? undefined : findLine(others, (text) => text.includes(`${wrapper}(`))) ?? call;
}

function findLine(sections: readonly CodeSection[], matches: (text: string) => boolean): Position | undefined {
  const positions = sections.map((each): Position => [each, each.lines.findIndex(({ text }) => matches(text))]);
  return positions.find(([, line]) => line >= 0);
}
