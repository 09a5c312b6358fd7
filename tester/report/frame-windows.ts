/** Chooses which lines the code frames show, so that they hold as much suspicion as their rows allow. */
import { sumBy } from "../base/index";
import type { Site } from "../explain";

/** The most lines of one window. */
const LINES_MAX = 19;
/** A window with fewer lines says too little, unless its function is shorter still. */
const LINES_MIN = 4;
/** The share of a suspect's weight that reaches the next line, and the share that a line without code keeps. */
const [NEIGHBOR_SHARE, EMPTY_SHARE] = [0.8, 0.3];

export interface LineWindow {
  first: number;
  last: number;
  /** The suspicion that its lines hold. */
  weight: number;
}

/**
 * Returns the suspicion on each of some lines. A mistake is often beside a suspect line rather than on it, or is a line
 * that is missing there. So each suspect shares its weight with its neighbors, and a short function has fewer of them.
 */
function weightsOf({ weights, within, source }: Site, lines: readonly number[]): number[] {
  const own = weights.filter(([at]) => at >= within.first && at <= within.last);
  const shares = own.map(([at, weight]) => {
    const near = lines.map(
      (line) => (/\w/.test(source[line - 1]) ? 1 : EMPTY_SHARE) * NEIGHBOR_SHARE ** Math.abs(line - at),
    );
    const total = Math.sqrt(sumBy(near, Number));
    return near.map((each) => (weight ** 2 * each) / total);
  });
  return lines.map((_, i) => Math.max(0, ...shares.map((each) => each[i])));
}

/** Returns the most suspect window of each length around a site's line, within its function. The shortest is first. */
export function windowsOf(site: Site): LineWindow[] {
  const { line: marked, within } = site;
  const [from, to] = [Math.max(within.first, marked - LINES_MAX), Math.min(within.last, marked + LINES_MAX)];
  const lines = Array.from({ length: to - from + 1 }, (_, i) => from + i);
  const weights = weightsOf(site, lines);
  return lines.slice(0, LINES_MAX).map((_, more) =>
    lines
      .map((first, i) => ({ first, last: first + more, weight: sumBy(weights.slice(i, i + more + 1), Number) }))
      .filter(({ first, last }) => first <= marked && marked <= last && last <= to)
      .reduce((best, each) => (each.weight > best.weight ? each : best)),
  );
}

/**
 * Returns another site and its number of lines, if two short windows hold more suspicion than one long one.
 *
 * @param lines the lines that a single frame would have. A second frame takes one of them for its heading.
 */
export function secondFrame(site: Site, others: readonly Site[], lines: number): [Site, number] | undefined {
  const own = windowsOf(site);
  const ownOf = (length: number): LineWindow => own[Math.max(1, Math.min(length, own.length)) - 1];
  const pairs = others.flatMap((other) =>
    windowsOf(other).flatMap((second, more, all) => {
      const left = lines - 2 - more;
      const first = ownOf(left);
      const isApart = other.file !== site.file || second.last < first.first || second.first > first.last;
      const areLong = left >= Math.min(LINES_MIN, own.length) && more + 1 >= Math.min(LINES_MIN, all.length);
      return isApart && areLong ? { other, length: more + 1, weight: first.weight + second.weight } : [];
    }),
  );
  const [best] = pairs.filter(({ weight }) => weight > ownOf(lines).weight).sort((a, b) => b.weight - a.weight);
  return best && [best.other, best.length];
}
