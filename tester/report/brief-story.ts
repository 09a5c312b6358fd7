/** Fits the events that led to a failure, and the servers' output, into one list in the order of time. */
import { line, shown, type Shown } from "../base/text/shown";
import type { Failure } from "../explain/run-report";
import { itemLine, storyOf, type FailureOptions } from "./failure";
import { rowsOf, type Part } from "./terminal/rows";
import { WIDTH } from "./terminal/width";

const PRINTS_MAX = 8;

/** A line that starts with its time. The lines with the lowest ranks are kept. */
interface Item {
  text: Shown;
  rank: number;
}

/** Causes come before consequences. The mistake itself ranks low, because the report has already quoted it. */
function rankOf(distance: number): number {
  return distance < 0 ? -distance - 1 : 2 + distance;
}

/** Ranks the events by their distance from the first mistake, or else from the end. */
function eventsOf(failure: Failure): Item[] {
  const { story, origin } = failure;
  const [, texts] = storyOf(failure);
  const mistake = story.findIndex(({ n }) => n === origin?.n);
  if (mistake === -1) return texts.map((text, i) => ({ text, rank: texts.length - 1 - i }));
  return texts.map((text, i) => ({ text, rank: rankOf(i - mistake) }));
}

function printsOf(printed: readonly string[]): Item[] {
  return printed
    .slice(-PRINTS_MAX)
    .map((text, i, all) => ({ text: shown(text.replace(": ", " prints: ")), rank: 2 * (all.length - i) - 1.5 }));
}

export function storyPart(failure: Failure, { codeContext, paint, width = WIDTH }: FailureOptions): Part {
  const items = [...printsOf(codeContext?.printed ?? failure.logs), ...eventsOf(failure)];
  const inOrder = items.toSorted((a, b) => parseFloat(a.text) - parseFloat(b.text));
  const [heading] = storyOf(failure);
  return (rows) => {
    const kept = new Map<Item, Shown>();
    for (const item of items.toSorted((a, b) => a.rank - b.rank)) {
      kept.set(item, itemLine(item.text, width));
      if (rowsOf([...kept.values()], width) + 2 > rows) kept.delete(item);
    }
    if (kept.size === 0) return [];
    const extent = kept.size < items.length ? line` (${kept.size} of ${items.length} lines)` : "";
    return [
      line``,
      line`  ${heading}${extent}:`,
      ...inOrder.flatMap((item) => kept.get(item) ?? []).map(paint.speaker),
    ];
  };
}
