/**
 * Builds a covering array: few rows of values, among which each wanted combination occurs. It is greedy, as in Cohen et
 * al., The AETG System, IEEE TSE 1997. A library would bring its own random numbers, and the seed must decide.
 */
import type { Stream } from "../../engine/sim/random";

/** One value for each column, by its position. A combination leaves the other columns undefined. */
export type Row = (number | undefined)[];

/** So many rows are tried for each that is taken. */
const CANDIDATES = 4;

function fits(combination: Row, row: Row): boolean {
  return combination.every((value, column) => value === undefined || row[column] === value);
}

/** Returns each combination of values of these columns. @param sizes the number of values of each column */
export function combinationsOf(sizes: readonly number[], columns: readonly number[]): Row[] {
  return columns.reduce<Row[]>(
    (rows, column) =>
      rows.flatMap((row) => Array.from({ length: sizes[column] }, (_, value) => row.with(column, value))),
    [sizes.map(() => undefined)],
  );
}

export function pairsOf(sizes: readonly number[]): Row[] {
  return sizes.flatMap((_, a) => sizes.slice(0, a).flatMap((__, b) => combinationsOf(sizes, [a, b])));
}

/** The columns of a covering array. */
export interface Columns {
  /** The number of values of each. */
  sizes: readonly number[];
  /** The columns whose later values cost more. On a tie, they get their first value, and the others a random one. */
  costly: readonly number[];
  /** Whether a row, or a part of one, is possible. Any further column must have a value that keeps it so. */
  allows(row: Row): boolean;
}

/** Yields rows until they cover all that is wanted and possible. */
export function* cover(columns: Columns, wanted: readonly Row[], rng: Stream): Generator<Row> {
  for (let left = wanted.filter((each) => columns.allows(each)); left.length > 0;) {
    const open = left;
    const rows = Array.from({ length: CANDIDATES }, () => complete(columns, open, rng));
    const rests = rows.map((row) => open.filter((each) => !fits(each, row)));
    left = rests.reduce((best, rest) => (rest.length < best.length ? rest : best));
    yield rows[rests.indexOf(left)];
  }
}

/** Fills the other columns of the first combination in a random order, each with the value that covers the most. */
function complete(columns: Columns, open: readonly Row[], rng: Stream): Row {
  const { sizes, costly } = columns;
  const row = [...open[0]];
  for (const column of rng.shuffle([...sizes.keys()]).filter((each) => open[0][each] === undefined)) {
    const gains = Array.from({ length: sizes[column] }, (_, value): number =>
      columns.allows(row.with(column, value)) ? 0 : -Infinity,
    );
    for (const each of open) {
      const value = (row[column] = each[column]);
      if (value !== undefined && fits(each, row)) gains[value]++;
    }
    const best = [...gains.keys()].filter((value) => gains[value] === Math.max(...gains));
    row[column] = costly.includes(column) ? best[0] : rng.pick(best);
  }
  return row;
}
