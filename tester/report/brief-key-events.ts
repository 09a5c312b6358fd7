/**
 * Fits the events that led to a failure, and the servers' output, into a number of rows. The events get their rows
 * first.
 */
import { line, shown, type Shown } from "../base/text/shown";
import type { Failure } from "../explain/run-report";
import { itemLine, logSection, listKeyEvents, storySection, type FailureOptions } from "./failure";
import { rowsOf, type ReportPart } from "./terminal/rows";
import { printLine, type Print } from "./terminal/server-logs";
import { WIDTH } from "./terminal/width";

const PRINTS_MAX = 8;

/** A line of the list. The list is in the order of `n`, which is an event's number if that is known. */
interface BriefLine {
  n: number;
  text: Shown;
}

/** Causes come before consequences. The mistake itself ranks low, because the report quotes it anyway. */
function rankOf(distance: number): number {
  return distance < 0 ? -distance - 1 : 2 + distance;
}

/** Returns the events, starting with those that are closest to the first mistake, or else to the end. */
function rankedEvents(failure: Failure): BriefLine[] {
  const { story, origin } = failure;
  const [, texts] = listKeyEvents(failure);
  const items = texts.map((text, i) => ({ n: story.at(i)?.n ?? i, text }));
  const mistake = story.findIndex(({ n }) => n === origin?.n);
  if (mistake === -1) return items.toReversed();
  return [...items.keys()].sort((a, b) => rankOf(a - mistake) - rankOf(b - mistake)).map((i) => items[i]);
}

/** Returns the prints that can be placed among the events, which takes the event numbers of both. */
function printsAmongEvents({ story }: Failure, { codeContext }: FailureOptions): Print[] | undefined {
  return story.length === 0 ? undefined : codeContext?.printed?.slice(-PRINTS_MAX);
}

/**
 * Returns a counterexample's story if it fits, or else the list of events. If all of them fit, the latest prints fill
 * the remaining rows.
 */
export function keyEventsPart(failure: Failure, options: FailureOptions): ReportPart {
  const { paint, width = WIDTH } = options;
  const events = rankedEvents(failure);
  const prints = (printsAmongEvents(failure, options) ?? [])
    .map(({ n, at, server, text }) => ({ n, text: shown(`${at}  ${server} prints: ${text}`) }))
    .reverse();
  const [heading] = listKeyEvents(failure);
  const story = options.codeContext?.story && storySection(options.codeContext.story, width);
  return (rows) => {
    if (story !== undefined && rowsOf(story, width) <= rows) return story;
    const kept: BriefLine[] = [];
    const add = (items: readonly BriefLine[]): void => {
      for (const { n, text } of items) {
        kept.push({ n, text: itemLine(text, width) });
        const texts = kept.map((each) => each.text);
        if (rowsOf(texts, width) + 2 > rows) kept.pop();
      }
    };
    add(events);
    if (kept.length === events.length) add(prints);
    if (kept.length === 0) return [];
    const all = events.length + prints.length;
    const extent = kept.length < all ? line` (${kept.length} of ${all} lines)` : "";
    const inOrder = kept.sort((a, b) => a.n - b.n).map(({ text }) => paint.speaker(text));
    return [line``, line`  ${heading}${extent}:`, ...inOrder];
  };
}

/** Returns a list of the latest prints, unless they are among the events. */
export function printsPart(failure: Failure, options: FailureOptions): ReportPart {
  const { codeContext, paint, width = WIDTH } = options;
  const logs = printsAmongEvents(failure, options) ? [] : (codeContext?.printed?.map(printLine) ?? failure.logs);
  const lists = Array.from({ length: PRINTS_MAX }, (_, i) => logSection(logs, paint, width, i + 1));
  return (rows) => lists.findLast((lines) => rowsOf(lines, width) <= rows) ?? [];
}
