/** How much of a file is read. What goes beyond is refused in a sentence, so that no file takes all memory. */

/** Characters of one line, or of one event that is printed over several. */
export const LINE_MOST = 16 * 1024 * 1024;
/** Bytes of a file: three times as many as half a million operations of the usual length take. */
export const FILE_MOST = 256 * 1024 * 1024;
/** Levels of vectors, maps, sets and tags within each other. No test writes values that nest deeper than ten or so. */
export const DEPTH_MOST = 256;
/** Values within one event, however deep. */
export const VALUES_MOST = 1_000_000;
/** Operations of a history. */
export const OPERATIONS_MOST = 500_000;
/** Lines that make no sense, after which reading stops. */
export const PROBLEMS_MOST = 1_000;
/** Digits of a number: fractions are reduced, which takes the square of their digits. */
export const DIGITS_MOST = 1_000;

/** What is wrong with a line whose values are too many to be read. */
export function tooMany(): string {
  return `holds an event of more than ${VALUES_MOST.toLocaleString("en-US")} values, the most that is read`;
}

/** What is wrong with a line that nests deeper than is read. */
export function tooDeep(): string {
  return `nests values deeper than ${DEPTH_MOST} levels, the most that is read`;
}
