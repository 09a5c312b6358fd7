/**
 * The defaults that each release of the kit changed. A course names a release in its setting `defaults`, and doesn't
 * get the changes of later ones. This file resolves that name into plain settings, and no other code compares releases.
 * A new demand or a new way to score needs a row in `NEW_DEFAULTS`. The correction of a false verdict doesn't.
 *
 * An upgrade must not add demands that a running course's handout doesn't state. A switch for each demand would pile
 * up, so a course has one number, like a Rust crate's edition. The kit's hash covers it. It holds back only defaults,
 * because keeping old schedules would take a second engine.
 */
import { RELEASES, type DefaultsRelease, type Scope } from "../settings";
import type { ChosenRules } from "../score/rules";

/**
 * The last release without the setting `defaults`. Settings that name no release keep the meaning that they had in it.
 */
export const LAST_UNRECORDED: DefaultsRelease = "0.4";

/** The release that introduced each default. docs/instructors/older-releases.md describes every row. */
export const NEW_DEFAULTS = {
  "safety-cap": "0.4",
  "rsm-snapshots": "0.5",
  continuations: "0.5",
  stalls: "0.5",
  "stable-leader": "0.5",
  "absent-store": "0.5",
  "late-penalty": "0.5",
  packed: "0.5",
  "one-grade": "0.6",
  "dropped-tests": "0.6",
  "first-server": "0.6",
  scale: "0.6",
  ranges: "0.6",
  skeleton: "0.6",
  "same-tests": "0.6",
  "unchecked-laws": "0.7",
  "wide-walks": "0.8",
  "changing-walks": "0.10",
  "service-laws": "0.11",
  "service-limits": "0.11",
  "raft-limits": "0.11",
  "voter-changes": "0.11",
} as const satisfies Record<string, DefaultsRelease>;

/** The settings that choose a release, or that override one of its defaults. */
export interface GivenDefaults {
  defaults?: DefaultsRelease | undefined;
  /** Limits what the tests require. The default is `auto`. */
  scope?: Scope | undefined;
  continuations?: boolean | undefined;
  /** Read the rules with `courseRules`. */
  grading?: ChosenRules;
}

/** Returns the plain settings that a course's release stands for. */
export function resolveDefaults({ defaults = LAST_UNRECORDED, scope = "auto", ...given }: GivenDefaults) {
  const laterRows = Object.entries(NEW_DEFAULTS)
    .filter(([, since]) => RELEASES.indexOf(since) > RELEASES.indexOf(defaults))
    .map(([row]) => row);
  const has = (row: keyof typeof NEW_DEFAULTS): boolean => !laterRows.includes(row);
  const { continuations = has("continuations"), grading = {} } = given;
  const { safetyCap = has("scale") ? "scale" : has("safety-cap") ? 80 : "none" } = grading;
  return {
    defaults,
    scope,
    continuations,
    safetyCap,
    /** The rows of `NEW_DEFAULTS` that the course doesn't get. A lab part leaves out its additions for them. */
    laterRows,
    /** The scope of grades and handouts. With `auto`, the submission's language decides. */
    gradedScope: scope === "auto" && !has("same-tests") ? "all" : scope,
    /** Whether a failure with stalls costs points, if the scope and the continuations allow that. */
    chargesStalls: has("stalls"),
    /** Whether the late penalty of the settings also applies to a deadline that only `--due` gives. */
    penalizesAnyDeadline: has("late-penalty"),
    /** Whether a new handout leaves out the tester's sources. */
    packsHandouts: has("packed"),
    /** Whether a platform, a gradebook and `grade-one` get the same numbers as `grade`. */
    routesAgree: has("one-grade"),
    /** Whether a test with 0 points keeps its audits. */
    auditsDroppedTests: has("dropped-tests"),
    /** Whether the runs test the ends of the READMEs' ranges. */
    hasRanges: has("ranges"),
    /** Whether a submission in another language is built against its course's skeleton. */
    holdsToSkeleton: has("skeleton"),
    /** Whether a bundle refuses another compiler version than the course's. */
    pinsCompilers: has("same-tests"),
    /** Whether a law that the course's own tests don't check costs a lab part only once. */
    listsUnchecked: has("unchecked-laws"),
    /** Whether walks check every requirement of the README, under every kind of healthy network and at every size. */
    hasWideWalks: has("wide-walks") && continuations,
  } as const;
}
