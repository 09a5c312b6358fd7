/** Applies luck to one draw. This runs inside a realm, so it uses no built-in that a submission could replace. */

/** The next `draws` fractions that a server draws lie in the interval of this `width` that starts at `low`. */
export interface Luck {
  draws: number;
  low: number;
  width: number;
}

/** Timeouts from neighboring intervals drift apart by less than a message's delay in a hundred elections. */
export const CLOSE_INTERVALS = 131_072;

/** The key of a function on a realm's `crypto` that tells whether the next draw is one of the almost equal ones. */
export const IS_CLOSE_DRAW = "raftlab.isCloseDraw";

export function isCloseDraw({ draws, width }: Luck): boolean {
  return draws > 0 && width === 1 / CLOSE_INTERVALS;
}

/** Turns a fair fraction in [0, 1) into the next value of the series. Returns undefined once that has ended. */
export function takeUnlucky(luck: Luck, fair: number): number | undefined {
  if (luck.draws === 0) return undefined;
  luck.draws--;
  return luck.low + luck.width * fair;
}
