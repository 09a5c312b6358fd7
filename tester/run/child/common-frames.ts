/** Finds where a submission loops forever, from several samples of its stack. */

/** A paused thread's position in one function of the compiled script. Lines and columns start at 1. */
export interface PausedPosition {
  /** The function's name, or `""` if it is anonymous. */
  name: string;
  /** The function's start position, which distinguishes functions with the same name. */
  start: string;
  line: number;
  column: number;
}

/**
 * The limits on the number of frames (the innermost are kept) and on a name's length. Either could run into the
 * thousands.
 */
const FRAMES_MAX = 12;
const NAME_MAX = 200;

function isBefore(a: PausedPosition, b: PausedPosition): boolean {
  return a.line < b.line || (a.line === b.line && a.column < b.column);
}

/**
 * Returns the frames that all stack samples of a loop share, as stack trace lines. Each frame gets the earliest
 * position sampled in its function. Frames are listed innermost first, so the first one returned is the function that
 * loops.
 */
export function findCommonFrames(stacks: readonly PausedPosition[][]): string[] {
  if (stacks.length === 0) return [];
  const outermostFirst = stacks.map((stack) => stack.toReversed());
  const [first, ...others] = outermostFirst;
  const common: PausedPosition[] = [];
  for (const [depth, place] of first.entries()) {
    const same = others.map((stack) => stack[depth]);
    if (same.some((other) => other?.start !== place.start)) break;
    common.push(same.reduce((earliest, other) => (isBefore(other, earliest) ? other : earliest), place));
  }
  return common
    .slice(-FRAMES_MAX)
    .reverse()
    .map(({ name, line, column }) => {
      const at = `submission.js:${line}:${column}`;
      return name === "" ? `at ${at}` : `at ${name.slice(0, NAME_MAX)} (${at})`;
    });
}
