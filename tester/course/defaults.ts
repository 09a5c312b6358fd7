/**
 * The defaults that each release changed. A course names a release in its setting `defaults`, and doesn't get the
 * changes of later ones. A new demand or a new way to score needs a row here. The correction of a false verdict
 * doesn't.
 */
import type { DefaultsRelease, Scope } from "../settings";
import { currentCourse } from "./course";

/** The releases that a course can name, oldest first. Course folders exist since 0.3. */
export const RELEASES = ["0.3", "0.4", "0.5", "0.6", "0.7"] as const satisfies readonly DefaultsRelease[];

/**
 * The last release without the setting `defaults`. Settings that name no release keep the meaning that they had in it.
 */
export const LAST_UNRECORDED: DefaultsRelease = "0.4";

/** The release that introduced each default. docs/instructors/settings.md describes every row. */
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
} as const satisfies Record<string, DefaultsRelease>;

export type NewDefault = keyof typeof NEW_DEFAULTS;

/** Whether a default applies under a release's defaults. Without `release`, it answers for the current course. */
export function hasDefault(
  name: NewDefault,
  release: DefaultsRelease = currentCourse().defaults ?? LAST_UNRECORDED,
): boolean {
  return RELEASES.indexOf(release) >= RELEASES.indexOf(NEW_DEFAULTS[name]);
}

/** Returns the scope with which a course grades. With `auto`, the submission's language decides. */
export function gradedScope(scope: Scope = "auto", release?: DefaultsRelease): Scope {
  return scope === "auto" && !hasDefault("same-tests", release) ? "all" : scope;
}

/**
 * Returns what a broken safety law costs under a release's defaults. Without `release`, it answers for the current
 * course.
 */
export function defaultSafetyCap(release?: DefaultsRelease): number | "scale" | "none" {
  if (hasDefault("scale", release)) return "scale";
  return hasDefault("safety-cap", release) ? 80 : "none";
}
