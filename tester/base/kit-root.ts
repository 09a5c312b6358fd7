/** Finds the kit's own folder. */
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { BUILT } from "./outputs";

/** A course's settings, in its own folder and in the kit's. */
export const SETTINGS_FILE = "raftlab.config.ts";

/** The folder of a course in which its kits are built. */
export const COURSE_KITS = `${BUILT}/kits`;

function isKit(folder: string): boolean {
  const manifest = join(folder, "package.json");
  if (!existsSync(manifest)) return false;
  return (JSON.parse(readFileSync(manifest, "utf8")) as { name?: string }).name === "raftlab";
}

let found: string | undefined;

/** The kit's own top folder, from wherever this code was built to. */
export function kitRoot(): string {
  for (let folder = __dirname; found === undefined; folder = dirname(folder)) {
    if (isKit(folder)) found = folder;
    else if (dirname(folder) === folder) throw new Error(`no folder above ${__dirname} is raftlab's`);
  }
  return found;
}

/** The folder that keeps what the tester writes: a course, a project that has the kit in its node_modules, or the kit's own. */
export function projectRoot(): string {
  const above = dirname(kitRoot());
  const course = dirname(dirname(above));
  if (above === join(course, COURSE_KITS)) return course;
  return basename(above) === "node_modules" ? dirname(above) : kitRoot();
}
