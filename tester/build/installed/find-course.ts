/** Finds the course folder that a command or a script belongs to. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { SETTINGS_FILE } from "../../base/kit-root";
import { parsedJson } from "../../base/text/json";
import { UsageError } from "../../base/usage-error";

/** The part of a package.json that is read here. */
export interface Manifest {
  name?: string;
  version?: string;
  files?: string[];
  dependencies?: Record<string, string>;
  devDependencies?: Record<string, string>;
  optionalDependencies?: Record<string, string>;
}

/** Returns a folder's package.json, which is empty if there is none. @throws UsageError if it isn't JSON */
export function manifestIn(folder: string): Manifest {
  const file = join(folder, "package.json");
  if (!existsSync(file)) return {};
  const manifest = parsedJson(readFileSync(file, "utf8").trimStart());
  if (typeof manifest !== "object" || manifest === null) throw new UsageError(`${file} isn't valid JSON.`);
  return manifest;
}

/** Returns all packages that a package.json asks for, each with its version or its source. */
export function wantedBy({ dependencies, devDependencies, optionalDependencies }: Manifest): Record<string, string> {
  return { ...devDependencies, ...optionalDependencies, ...dependencies };
}

/** Returns the nearest folder at or above this one that depends on raftlab. The search ends at a kit's own folder. */
function dependentAbove(folder: string): string | undefined {
  const manifest = manifestIn(folder);
  if ("raftlab" in wantedBy(manifest)) return folder;
  return manifest.name === "raftlab" || dirname(folder) === folder ? undefined : dependentAbove(dirname(folder));
}

/** Returns the folder that depends on raftlab and has this program, in its node_modules or among its own files. */
export function ownerOf(program: string): string | undefined {
  return dependentAbove(installedIn(program) ?? dirname(program));
}

/** Returns the folder whose node_modules has this path. */
function installedIn(path: string): string | undefined {
  const at = path.indexOf(`${sep}node_modules${sep}`);
  return at < 0 ? undefined : resolve(path.slice(0, at + 1));
}

function hasSettings(folder: string | undefined): folder is string {
  return folder !== undefined && existsSync(join(folder, SETTINGS_FILE));
}

/** Where a command runs. All paths are absolute. */
interface Whereabouts {
  /** The folder of the package or the checkout that runs. */
  kit: string;
  /** The program as it was started, with its links. */
  program: string;
  cwd: string;
}

/**
 * Returns the course, or undefined for a checkout, which is its own course. The program says which course is meant. The
 * current folder alone doesn't, because it may be a submission that poses as a course to have its code run.
 * @throws UsageError if the command would ignore a course, or needs one
 */
export function findCourse({ kit, program, cwd }: Whereabouts): string | undefined {
  const own = ownerOf(program);
  if (hasSettings(own)) return own;
  const here = dependentAbove(cwd);
  const project = installedIn(kit);
  if (hasSettings(here)) {
    // npm installs the packages of a workspace in the folder above it.
    if (project !== undefined && here.startsWith(project + sep) && "workspaces" in manifestIn(project)) return here;
    throw new UsageError(`${here} is a course with its own raftlab: run npm install there, and then npx raftlab.`);
  }
  // npx starts a checkout through a link in a folder of its own, which is no course.
  if (project === undefined) return undefined;
  if (own !== undefined) return own;
  throw new UsageError(
    "This folder is not part of a course: change to your course folder, or create one with raftlab init DIR.",
  );
}
