/**
 * The families of audits and walks. Under the scale, each family that fails costs the same share of a lab part's
 * points.
 */

/** Each name completes "an extra run with". Grades store these names. */
export const FAMILIES = [
  "old messages",
  "lost messages",
  "crashes",
  "outages",
  "changes of leader",
  "delays",
  "heavy loads",
  "random faults",
] as const;

export type Family = (typeof FAMILIES)[number];
