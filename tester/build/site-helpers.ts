/** Keeps the starter files that an earlier site's editor had, because a student's stored code may import them. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { gunzipSync } from "node:zlib";
import type { Kit } from "../playground/kit";

type Starters = Pick<Kit, "starters">;

function readEarlierStarters(folder: string): Kit["starters"] {
  try {
    return { ...(JSON.parse(gunzipSync(readFileSync(join(folder, "kit.json.packed"))).toString()) as Kit).starters };
  } catch {
    return {}; // There is no earlier site, or none that a browser could load.
  }
}

/**
 * @param undeclared the course's files that no lab part uses
 * @returns the starters with those of them that the site in `folder` has, as it has them, and their paths
 */
export function keepReleasedHelpers(
  { starters }: Starters,
  folder: string,
  undeclared: readonly string[],
): Starters & { helpers: string[] } {
  const earlier = readEarlierStarters(folder);
  const helpers: string[] = [];
  const kept = Object.entries(starters).map(([starter, files]) => {
    const pathOf = (name: string): string => posix.join("starter", starter, name);
    const staying = Object.entries(earlier[starter] ?? {}).filter(([name]) => undeclared.includes(pathOf(name)));
    helpers.push(...staying.map(([name]) => pathOf(name)));
    return [starter, { ...files, ...Object.fromEntries(staying) }] as const;
  });
  return { starters: Object.fromEntries(kept), helpers };
}
