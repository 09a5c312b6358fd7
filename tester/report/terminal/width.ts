/** How wide a report is. */

/** Columns where nobody says another number: of a pipe, a file, a terminal that doesn't tell. */
export const WIDTH = 80;
/** A narrower terminal wraps lines itself. */
const WIDTH_MIN = 40;

/** Columns of a stream: what COLUMNS says, if somebody has set it for this command, or the terminal's own number. */
export function widthOf(stream: { columns?: number }, { COLUMNS }: NodeJS.ProcessEnv): number {
  const columns = Number(COLUMNS) || (stream.columns ?? 0);
  return columns >= 1 ? Math.max(WIDTH_MIN, columns) : WIDTH;
}
