/**
 * The list of adapters for course platforms, and the look-ups that try each of them in turn.
 *
 * Each platform is one folder here, and a line in this list. It turns its files into plain attempts, people and times,
 * and says how grades and pages go back. No rule outside asks which platform it is.
 */
import type { Column } from "../roster/table/columns";
import { BLACKBOARD } from "./blackboard";
import { BRIGHTSPACE } from "./brightspace/brightspace";
import { CANVAS } from "./canvas/canvas";
import { CLASSROOM_50 } from "./classroom50";
import { DOWNLOADED } from "./downloaded/downloaded";
import { GRADESCOPE } from "./gradescope";
import { MOODLE } from "./moodle/moodle";
import type { GradeColumn, Platform, PlatformTable } from "./platform";

/** If a name or a table fits several, the first one gets it. Canvas's names are the least distinctive. */
export const PLATFORMS: readonly Platform[] = [
  BRIGHTSPACE,
  BLACKBOARD,
  MOODLE,
  CANVAS,
  GRADESCOPE,
  CLASSROOM_50,
  DOWNLOADED,
];

/** Stands for a table that lists only ids and logins, as an instructor would. */
const PLAIN: Platform = { name: "plain" };

export function platformOfTable(table: PlatformTable): Platform {
  return PLATFORMS.find((each) => each.table?.fits(table)) ?? PLAIN;
}

export function openGradeColumn(
  table: PlatformTable & { platform: Platform },
  column: Column,
): GradeColumn & { platform?: Platform } {
  for (const platform of PLATFORMS) {
    const opened = platform.gradebook?.open(table, column);
    if (opened !== undefined) return { ...opened, platform };
  }
  return {};
}

/** Returns a header without what a platform appends to a column of grades. */
export function withoutSuffix(header: string): string {
  const suffix = PLATFORMS.map(({ gradebook }) => gradebook?.suffix).find((each) => each?.test(header));
  return suffix === undefined ? header : header.replace(suffix, "");
}

export function hasSuffix({ name }: Column): boolean {
  return withoutSuffix(name) !== name;
}

export function isCalculated({ name }: Column): boolean {
  return PLATFORMS.some(({ gradebook }) => gradebook?.calculated?.test(name));
}

/** Returns the platform whose manifest has this name, if any. */
export function platformOfManifest(file: string): Platform | undefined {
  return PLATFORMS.find(({ manifest }) => manifest?.isFile(file));
}

/** Returns the platform that gives a folder such a name, and lists its authors only in its manifest. */
export function platformOfNumbered(folder: string): Platform | undefined {
  return PLATFORMS.find(({ manifest }) => manifest?.numbered?.folder.test(folder));
}

/**
 * Returns the part of a submission's or an owner's name that stays the same after a new attempt or a change of the
 * student's name.
 */
export function accountIn(name: string, platform: Platform | undefined): string | undefined {
  return platform?.names?.account.exec(name)?.[1];
}
