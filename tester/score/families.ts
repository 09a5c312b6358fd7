/**
 * The families of audits and walks. Under the scale, each family that fails costs the same share of a lab part's
 * points.
 */

/** The family of all runs that break only laws that the program's own course doesn't check, even a test's own runs. */
export const UNCHECKED = "unchecked laws";

/** The family of walks and their audits. */
export const WALKS = "random faults";

/** Each name but the last two completes "an extra run with". Grades store these names. */
export const FAMILIES = [
  "old messages",
  "lost messages",
  "crashes",
  "outages",
  "changes of leader",
  "delays",
  "heavy loads",
  WALKS,
  UNCHECKED,
] as const;

export type Family = (typeof FAMILIES)[number];
