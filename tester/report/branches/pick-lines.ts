/** Chooses which of the lines that ran in a finding's turns fit on the screen. */
import { weightOf } from "./line-weights";
import type { RanEvent, RanLine } from "./lines-that-ran";

/** The maximum number of lines to try, starting with the highest-scoring ones. */
const TRIED_MAX = 200;

/** Returns the lines by descending score (ties keep their order). A line that ran in several turns appears once per outcome. */
function candidatesIn(events: readonly RanEvent[]): { line: RanLine; turn: number }[] {
  const seen = new Set<string>();
  const all = events.flatMap((event, turn) =>
    event.lines.flatMap((line) => {
      const key = `${line.file}:${line.line} ${line.outcome}`;
      if (seen.has(key)) return [];
      seen.add(key);
      return [{ line, turn, weight: weightOf(line, event, turn) }];
    }),
  );
  return all.sort((a, b) => b.weight - a.weight).slice(0, TRIED_MAX);
}

/** Returns the turns with as many of their best lines as `fits` accepts. Empty turns are dropped. */
export function pickLines(events: readonly RanEvent[], fits: (picked: RanEvent[]) => boolean): RanEvent[] {
  const picked = events.map(() => new Set<RanLine>());
  const shown = (): RanEvent[] =>
    events
      .map((event, turn) => ({ ...event, lines: event.lines.filter((line) => picked[turn].has(line)) }))
      .filter(({ lines }) => lines.length > 0);
  for (const { line, turn } of candidatesIn(events)) {
    picked[turn].add(line);
    if (!fits(shown())) picked[turn].delete(line);
  }
  return shown();
}
