/**
 * Collects the source lines that ran in each event of a run, for the timeline page's "All code" tab. Lines and lists of
 * lines are stored once and referred to by index, to keep the page small.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { TraceEvent } from "../../engine/trace/event";
import { conditionNote, isSameFunction } from "../../explain/replay/ran-line";
import type { RanLine, RunLines } from "../../explain/replay/lines-that-ran";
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
  for (const { file } of all.lines) all.files[file] ??= run.structure.texts.get(file)!;
  if (all.lines.length === 0) return undefined;
  if (site !== undefined && site.n >= omitted)
    all.site = {
      file: site.file,
      line: site.line,
      n: site.n,
      values: formatValues(site.values),
      look: frameLook(site),
    };
  return {
    ...all,
    ...collectLineValues(run, events.slice(omitted), site === undefined ? keyEvents : [site.n, ...keyEvents]),
  };
}
