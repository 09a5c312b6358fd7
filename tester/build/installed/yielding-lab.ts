/**
 * Leaves the kit's Lab 6 out of a course that has its own Lab 6, which some courses wrote before the kit had one.
 * Otherwise their files would collide.
 */

/** Matches the folders of all parts that `make test-6` selects. */
const PARTS = /^labs\/6(-?[^/])?\//;
const SHARED = "labs/shared/members/";

/** Returns the kit's paths that a course with these files gets. A course may still add tests to the kit's lab. */
export function withoutOverriddenLab(shipped: readonly string[], own: readonly string[]): readonly string[] {
  const definesOwnLab = (path: string): boolean =>
    path.replace(PARTS, "") === "lab.ts" || (path.startsWith(SHARED) && shipped.includes(path));
  return own.some(definesOwnLab) ? shipped.filter((path) => !PARTS.test(path) && !path.startsWith(SHARED)) : shipped;
}
