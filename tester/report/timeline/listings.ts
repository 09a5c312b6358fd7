/** Collects the source lines that ran in each event, in the compact form that the page stores. */
import type { Code } from "../../engine/realm/program";
import type { TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { RunLines, type RanLine } from "../branches/lines-that-ran";
import type { Listings } from "./timeline-data";

const TEXT_MAX = 300;

/** Returns the listings for all events except the first `omitted`. */
export function listingsOf(
  events: readonly TraceEvent[],
  states: readonly Inspected[],
  code: Code,
  omitted: number,
): Listings {
  const run = new RunLines(events, states, code);
  const all: Listings = { lines: [], lists: [[]], ofEvents: [] };
  const lineNumbers = new Map<string, number>();
  const listNumbers = new Map<readonly RanLine[], number>();
  const numberOfLine = ({ file, line, text, outcome, rare, within }: RanLine): number => {
    const listed = { file, line, text: text.slice(0, TEXT_MAX), outcome, rare, within };
    const key = JSON.stringify(listed);
    if (!lineNumbers.has(key)) lineNumbers.set(key, all.lines.push(listed) - 1);
    return lineNumbers.get(key)!;
  };
  const numberOfList = (lines: readonly RanLine[]): number => {
    if (!listNumbers.has(lines)) listNumbers.set(lines, all.lists.push(lines.map(numberOfLine)) - 1);
    return listNumbers.get(lines)!;
  };
  for (const { n } of events.slice(omitted)) {
    const turn = run.turnAt(n);
    all.ofEvents.push(turn === undefined ? 0 : numberOfList(run.linesOf(turn)));
  }
  return all;
}
