/**
 * Collects the source lines that ran in each event of a run, for the timeline page's "All code" tab. Lines and lists of
 * lines are stored once and referred to by index, to keep the page small.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { TraceEvent } from "../../engine/trace/event";
import { conditionNote, isSameFunction, type RanLine } from "../../explain/replay/ran-line";
import type { RunLines } from "../../explain/replay/lines-that-ran";
import type { CodeContext } from "../code-context";
import { frameLook, formatValues } from "../html-frame";
import { collectLineValues } from "./line-values";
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
export function buildListings(
  events: readonly TraceEvent[],
  run: RunLines,
  omitted: number,
  site?: CodeContext["site"],
  keyEvents: readonly number[] = [],
): Listings | undefined {
  const listings: Omit<Listings, "values" | "valuesOfEvents"> = { files: {}, lines: [], lists: [[]], ofEvents: [] };
  const lineIndexByKey = new Map<string, number>();
  const listIndexByLines = new Map<readonly RanLine[], number>();
  const internLine = (markedLine: MarkedLine): number => {
    const key = JSON.stringify(markedLine);
    return getOrInsert(lineIndexByKey, key, () => listings.lines.push(markedLine) - 1);
  };
  const internList = (lines: readonly RanLine[]): number => {
    return getOrInsert(listIndexByLines, lines, () => listings.lists.push(lines.map(markLine).map(internLine)) - 1);
  };
  for (const { n } of events.slice(omitted)) {
    const turn = run.turnAt(n);
    listings.ofEvents.push(turn === undefined ? 0 : internList(run.linesOf(turn)));
  }
  for (const { file } of listings.lines) listings.files[file] ??= run.structure.texts.get(file)!;
  if (listings.lines.length === 0) return undefined;
  if (site !== undefined && site.n >= omitted)
    listings.site = {
      file: site.file,
      line: site.line,
      n: site.n,
      values: formatValues(site.values),
      look: frameLook(site),
    };
  return {
    ...listings,
    ...collectLineValues(run, events.slice(omitted), site === undefined ? keyEvents : [site.n, ...keyEvents]),
  };
}
