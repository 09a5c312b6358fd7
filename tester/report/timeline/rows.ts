/**
 * Computes the vertical position of each turn (a node's handling of one event) in the timeline.
 *
 * By default each turn gets a row, because at true scale a message is a flat line with no room for a label.
 */
import { indexBy } from "../../base/index-by";
import type { Span } from "../../engine/trace/turns";
import type { Fold } from "./folds";

/** The spacing of turns. `rows` gives each turn one row and shortens quiet periods. `time` draws time to scale. */
export type Axis = "rows" | "time";

/** A quiet period longer than this gets extra space, labeled with its length. */
export const QUIET_US = 5_000;
const QUIET_ROWS = 0.9;
const FOLD_ROWS = 1.5;
/** The height of a wait that failed the test. No other period gets more than twice as much. */
const WAIT_ROWS = 6;

/** The position of each turn, in rows or in milliseconds of virtual time. A hidden turn takes no row. */
export interface Rows {
  at: Float64Array;
  /** The visible turns, in ascending order. Folded turns aren't among them. */
  shown: Int32Array;
  end: number;
}

export interface Spacing {
  /** In ascending order. */
  folds?: readonly Fold[];
  /** The length of the wait that failed the test. Given this, quiet periods and folds are drawn to one scale. */
  waitUs?: number | undefined;
}

function rowsFor(us: number, least: number, waitUs = Infinity): number {
  return Math.max(least, WAIT_ROWS * Math.min(2, us / waitUs));
}

export function layOutRows(
  turns: readonly Span[],
  isShown: (turn: Span) => boolean,
  axis: Axis,
  spacing: Spacing = {},
): Rows {
  const { folds = [], waitUs } = spacing;
  const foldsByFirst = indexBy(folds, "first");
  const at = new Float64Array(turns.length);
  const shown: number[] = [];
  let y = 0;
  let beforeUs: number | undefined;
  for (let i = 0; i < turns.length; i++) {
    const { atUs } = turns[i];
    const isVisible = isShown(turns[i]);
    if (axis === "time") y = atUs / 1_000;
    else if (isVisible) {
      const quietUs = atUs - (beforeUs ?? atUs);
      y += 1 + (quietUs > QUIET_US ? rowsFor(quietUs, QUIET_ROWS, waitUs) : 0);
      beforeUs = atUs;
    }
    at[i] = y;
    const fold = foldsByFirst.get(i);
    if (fold === undefined) {
      if (isVisible) shown.push(i);
      continue;
    }
    // The folded turns are spread evenly, so that the selection moves through the fold while the run plays.
    beforeUs = turns[fold.last].atUs;
    const height = rowsFor(beforeUs - atUs, FOLD_ROWS, waitUs);
    for (; i < fold.last; i++) at[i + 1] = y + (height * (i + 1 - fold.first)) / (fold.last - fold.first);
    y = at[i];
  }
  return { at, shown: Int32Array.from(shown), end: y + 1 };
}
