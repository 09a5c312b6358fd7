/** The default width, used for pipes, files and terminals that don't report their size. */
export const WIDTH = 80;
/** The minimum width. A narrower terminal wraps the lines itself. */
const WIDTH_MIN = 40;

/** Returns a stream's width: the value of COLUMNS if it is set, or else the terminal's width. */
export function terminalWidthOf(stream: { columns?: number }, { COLUMNS }: NodeJS.ProcessEnv): number {
  const columns = Number(COLUMNS) || (stream.columns ?? 0);
  return columns >= 1 ? Math.max(WIDTH_MIN, columns) : WIDTH;
}
