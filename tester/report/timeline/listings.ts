/** Collects the source lines that ran in each event, in the compact form that the page stores. */
import { getOrInsert } from "../../base/get-or-insert";
import type { Code } from "../../engine/realm/program";
import type { Inspected } from "../../engine/trace/inspected";
import type { TraceEvent } from "../../engine/trace/event";
import { conditionNote, isSameFunction } from "../../explain/replay/ran-line";
import { LINE_BREAK } from "../../explain/replay/program-structure";
import { RunLines, type RanLine } from "../../explain/replay/lines-that-ran";
import type { CodeContext } from "../code-context";
import { frameLook, valuesText, type FrameLine } from "../html-frame";
import { lineValuesOf } from "./line-values";
import type { Listings, MarkedLine } from "./timeline-data";

function markLine(ran: RanLine, index: number, all: readonly RanLine[]): MarkedLine {
  const { file, line, within, rare } = ran;
  const note = conditionNote(ran);
  const starts = isSameFunction(ran, all[index - 1]) ? undefined : (within.name ?? `line ${within.line}`);
  return { file, line, starts, note: note && rare && ran.outcome !== "both" ? `${note}, but usually isn't` : note };
}

/**
 * Returns the listings for all events except the first `omitted`, or undefined if no line may be shown.
 *
 * @param keyEvents the numbers of the events that need their values most
 */
export function listingsOf(
  events: readonly TraceEvent[],
  states: readonly Inspected[],
  code: Code,
  omitted: number,
  site?: CodeContext["site"],
  keyEvents: readonly number[] = [],
): Listings | undefined {
  const run = new RunLines(events, states, code);
  const all: Omit<Listings, "values" | "valuesOfEvents"> = { files: {}, lines: [], lists: [[]], ofEvents: [] };
  const lineNumbers = new Map<string, number>();
  const listNumbers = new Map<readonly RanLine[], number>();
  const numberOfLine = (markedLine: MarkedLine): number => {
    const key = JSON.stringify(markedLine);
    return getOrInsert(lineNumbers, key, () => all.lines.push(markedLine) - 1);
  };
  const numberOfList = (lines: readonly RanLine[]): number => {
    return getOrInsert(listNumbers, lines, () => all.lists.push(lines.map(markLine).map(numberOfLine)) - 1);
  };
  for (const { n } of events.slice(omitted)) {
    const turn = run.turnAt(n);
    all.ofEvents.push(turn === undefined ? 0 : numberOfList(run.linesOf(turn)));
  }
  for (const { file } of all.lines) all.files[file] ??= code.texts![file].split(LINE_BREAK);
  if (all.lines.length === 0) return undefined;
  if (site !== undefined && site.n >= omitted)
    all.site = { file: site.file, line: site.line, n: site.n, values: valuesText(site.values), look: frameLook(site) };
  return {
    ...all,
    ...lineValuesOf(run, events.slice(omitted), site === undefined ? keyEvents : [site.n, ...keyEvents]),
  };
}

/** Returns the values and the outcomes of the lines that ran in the site's event and file, by line number. */
export function linesAtSite(listings: Listings | undefined, omitted: number): Map<number, Partial<FrameLine>> {
  if (listings?.site === undefined) return new Map();
  const { site, lines, lists, ofEvents, values, valuesOfEvents } = listings;
  const place = site.n - omitted;
  const ran = lists[ofEvents[place]]
    .map((index, i) => ({ ...lines[index], values: values[valuesOfEvents[place]]?.[i] }))
    .filter(({ file }) => file === site.file);
  // The listings have each line's last pass. If the site is an earlier one, their values would contradict its own.
  if (ran.find(({ line }) => line === site.line)?.values !== site.values) return new Map();
  return new Map(
    ran.map(({ line, values, note }) => [
      line,
      { values, note: note?.replace("this was ", "").replace("but usually isn't", "which is rare") },
    ]),
  );
}
