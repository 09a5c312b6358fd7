/**
 * Finds the stretches of a run in which the same rows repeat, such as seconds of heartbeats, so that the timeline can
 * fold each stretch into one row.
 *
 * A stuck run consists mostly of such repeats. Messages are compared by their labels and not by their contents, because
 * many programs number their requests.
 */

/** Consecutive turns that the timeline draws as one row. */
export interface Fold {
  first: number;
  last: number;
  /** The number of rows that it replaces. */
  rows: number;
}

/** A shorter stretch is quicker to read than to unfold. */
const ROWS_MIN = 12;

/**
 * Returns the stretches of turns that each look like an earlier turn since the last notable one. So one round always
 * stays visible.
 *
 * @param signatureOf returns a text that is equal for turns that look alike. It is undefined for a notable turn, and ""
 *   for one that is never worth a row between repeats.
 */
export function findFolds(turns: Iterable<number>, signatureOf: (turn: number) => string | undefined): Fold[] {
  const folds: Fold[] = [];
  const seen = new Set<string>();
  let open: Fold | undefined;
  for (const turn of turns) {
    const signature = signatureOf(turn);
    if (signature === "" || (signature !== undefined && seen.has(signature))) {
      open ??= { first: turn, last: turn, rows: 0 };
      open.last = turn;
      if (++open.rows === ROWS_MIN) folds.push(open);
      continue;
    }
    open = undefined;
    if (signature === undefined) seen.clear();
    else seen.add(signature);
  }
  return folds;
}
