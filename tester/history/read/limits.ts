/** Limits on a history file, so that no input can exhaust memory. Exceeding one gives an error message. */

/** The maximum number of characters in one line, or in one event that spans several lines. */
export const LINE_MAX = 16 * 1024 * 1024;
/** The maximum file size in bytes. It is three times the size of a typical file with 500,000 operations. */
export const FILE_MAX = 256 * 1024 * 1024;
/** The maximum nesting depth of vectors, maps, sets and tags. Real tests nest about ten levels at most. */
export const DEPTH_MAX = 256;
/** The maximum number of values in one event, at any depth. */
export const VALUES_MAX = 1_000_000;
export const OPERATIONS_MAX = 500_000;
/** Reading stops after this many errors. */
export const PROBLEMS_MAX = 1_000;
/**
 * Longer fractions and non-decimal integers are read as symbols, because reducing a fraction takes quadratic time. Such
 * a number equals only a value that is written in exactly the same way.
 */
export const DIGITS_MAX = 1_000;

/** The errors for a line that exceeds a limit. */
export const TOO_MANY = `has an event that exceeds the limit of ${addThousandsSeparators(VALUES_MAX)} values`;
export const TOO_DEEP = `nests values deeper than the limit of ${DEPTH_MAX} levels`;

/** Formats a number with thousands separators: `16,777,216`. */
export function addThousandsSeparators(count: number): string {
  return count.toLocaleString("en-US");
}
