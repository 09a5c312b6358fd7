/** Applies luck to one draw. This runs inside a realm, so it uses no built-in that a submission could replace. */

/** The next `draws` fractions that a server draws lie in the interval of this `width` that starts at `low`. */
export interface Luck {
  draws: number;
  low: number;
  width: number;
}

/** Turns a fair fraction in [0, 1) into the next value of the series. Returns undefined once that has ended. */
export function takeUnlucky(luck: Luck, fair: number): number | undefined {
  if (luck.draws === 0) return undefined;
  luck.draws--;
  return luck.low + luck.width * fair;
}
