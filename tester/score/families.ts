/**
 * Groups the extra runs of a test into families, by the kind of fault that they inject. An extra run is an audit, which
 * replays a passing run and then injects new faults, or a walk, which injects random faults from the start. Each
 * family that fails costs the same share of a lab part's points (scale.ts).
 *
 * A family costs only once, because audits show one late save in nearly every test, while the bug of Figure 8 shows in
 * only one. It costs just 2 %, because a rare failure comes and goes with the salt. Charging the share of a family's
 * audits that fail was no steadier, and is harder to explain.
 */

/**
 * The family of runs that break only laws that the original tests of the program's course don't check. Unlike the other
 * families, it can include a test's own runs.
 */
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
