/** Chooses which lines the code frames show, so that they hold as much suspicion as their rows allow. */
import { sumBy } from "../base/sum";
import type { Site } from "../explain/locate/site";

/** The most lines of one window. */
const LINES_MAX = 19;
/** A window with fewer lines says too little, unless its function is shorter still. */
const LINES_MIN = 3;
/** The share of a suspect's weight that reaches the next line. */
const NEIGHBOR_SHARE = 0.65;
/** The share of its weight that a line without code keeps. */
const EMPTY_SHARE = 0.3;
const FRAMES_MAX = 3;

export interface LineWindow {
  first: number;
  last: number;
  /** The suspicion that its lines hold. */
  weight: number;
}

/**
 * Returns the suspicion on each of some lines. A mistake is often beside a suspect line rather than on it, or is a line
 * that is missing there. So each suspect shares its weight with its neighbors.
 */
function weightsOf({ weights, within, source }: Site, lines: readonly number[]): number[] {
  const own = weights.filter(([at]) => at >= within.first && at <= within.last);
  return lines.map(
    (line) =>
      (/\w/.test(source[line - 1]) ? 1 : EMPTY_SHARE) *
      sumBy(own, ([at, weight]) => weight * (at === line ? 2 : NEIGHBOR_SHARE ** Math.abs(line - at))),
  );
}

/** Returns the most suspect window of each length around a site's line, within its function. The shortest is first. */
export function windowsOf(site: Site): LineWindow[] {
  const { line: marked, within } = site;
  const from = Math.max(within.first, marked - LINES_MAX);
  const to = Math.min(within.last, marked + LINES_MAX);
  const lines = Array.from({ length: to - from + 1 }, (_, i) => from + i);
  const weights = weightsOf(site, lines);
  return lines.slice(0, LINES_MAX).map((_, more) =>
    lines
      .map((first, i) => ({ first, last: first + more, weight: sumBy(weights.slice(i, i + more + 1), Number) }))
      .filter(({ first, last }) => first <= marked && marked <= last && last <= to)
      .reduce((best, each) => (each.weight > best.weight ? each : best)),
  );
}

/** A site, and the lines of its frame. */
type Framed = LineWindow & { site: Site };

/**
 * Returns the frames that hold the most suspicion together. The first site always has the first.
 *
 * @param lines the lines that a single frame would have. Each further frame takes one of them for its heading.
 */
export function chooseFrames(sites: readonly Site[], lines: number): Framed[] {
  const choices = sites.map((site) =>
    windowsOf(site)
      .map((window) => ({ ...window, site }))
      .filter((_, more, all) => more + 1 >= Math.min(LINES_MIN, all.length)),
  );
  const weightOf = (frames: readonly Framed[]): number => sumBy(frames, ({ weight }) => weight);
  const areApart = (a: Framed, b: Framed): boolean =>
    a.site.file !== b.site.file || a.last < b.first || a.first > b.last;
  const extend = (chosen: Framed[], next: number, left: number): Framed[] => {
    const open = chosen.length === 0 ? choices[0] : chosen.length < FRAMES_MAX ? choices.slice(next).flat() : [];
    return open
      .filter((each) => each.last - each.first < left && chosen.every((other) => areApart(each, other)))
      .map((each) => extend([...chosen, each], sites.indexOf(each.site) + 1, left - (each.last - each.first + 2)))
      .reduce((best, each) => (weightOf(each) > weightOf(best) ? each : best), chosen);
  };
  return extend([], 0, lines);
}
