/** Computes the vertical position of each turn in the timeline. */
import type { Span } from "../../engine/trace/turns";

/** The spacing of turns. `rows` gives each turn one row and shortens quiet periods. `time` draws time to scale. */
export type Axis = "rows" | "time";

/** A quiet period longer than this gets extra space, labeled with its length. */
export const QUIET_US = 5_000;
const QUIET_ROWS = 0.9;

/** The position of each turn, in rows or in milliseconds of virtual time. A hidden turn takes no row. */
export interface Rows {
  at: Float64Array;
  /** The visible turns, in ascending order. */
  shown: Int32Array;
  end: number;
}

export function rowsOf(turns: readonly Span[], isShown: (turn: Span) => boolean, axis: Axis): Rows {
  const at = new Float64Array(turns.length);
  const shown: number[] = [];
  let y = 0;
  let beforeUs: number | undefined;
  turns.forEach((turn, i) => {
    const isIn = isShown(turn);
    if (isIn) shown.push(i);
    if (axis === "time") y = turn.atUs / 1_000;
    else if (isIn) {
      y += 1 + (beforeUs !== undefined && turn.atUs - beforeUs > QUIET_US ? QUIET_ROWS : 0);
      beforeUs = turn.atUs;
    }
    at[i] = y;
  });
  return { at, shown: Int32Array.from(shown), end: y + 1 };
}
