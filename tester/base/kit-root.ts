/** Finds the folder in which the kit is installed, and the project folder that its output goes to. */
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { BUILT } from "./outputs";

/** The name of the settings file, in a course folder and in the kit. */
export const SETTINGS_FILE = "raftlab.config.ts";

/** The subfolder of a course folder in which the course's copies of the kit are built. */
export const COURSE_KITS = `${BUILT}/kits`;

/** The folder of a handout in which its tester is unpacked. npm links node_modules/raftlab to it. */
export const HANDOUT_PACKAGE = "tester/package";

function isKit(folder: string): boolean {
  const manifest = join(folder, "package.json");
  if (!existsSync(manifest)) return false;
  return (JSON.parse(readFileSync(manifest, "utf8")) as { name?: string }).name === "raftlab";
}

let cachedRoot: string | undefined;

/** Returns the kit's root folder. It works from any bundle, because it searches upward for the kit's package.json. */
export function kitRoot(): string {
  for (let folder = __dirname; cachedRoot === undefined; folder = dirname(folder)) {
    if (isKit(folder)) cachedRoot = folder;
    else if (dirname(folder) === folder) throw new Error(`can't find raftlab's root folder above ${__dirname}`);
  }
  return cachedRoot;
}

/**
 * Returns the folder that the tester writes its output to: the course folder, the project that installed the kit, or
 * the kit.
 */
export function projectRoot(): string {
  // The kit may be at COURSE/.raftlab/kits/NAME, at PROJECT/tester/package, or at PROJECT/node_modules/raftlab.
  const above = dirname(kitRoot());
  const course = dirname(dirname(above));
  if (above === join(course, COURSE_KITS)) return course;
  if (kitRoot() === join(dirname(above), HANDOUT_PACKAGE)) return dirname(above);
  return basename(above) === "node_modules" ? dirname(above) : kitRoot();
}

/** Returns the folder of the course that runs the kit, or undefined if the kit runs by itself, as a clone does. */
export function courseFolder(): string | undefined {
  return projectRoot() === kitRoot() ? undefined : projectRoot();
}
