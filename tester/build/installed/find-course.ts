/** Finds the course folder that a command or a script belongs to. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { tryParseJson } from "../../base/text/json";
import { SETTINGS_FILE } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";

export interface Manifest {
  name?: string;
  version?: string;
  files?: string[];
  dependencies?: Record<string, string>;
  devDependencies?: Record<string, string>;
  optionalDependencies?: Record<string, string>;
}

/** Returns a folder's package.json, or an empty object if there is none. @throws UsageError if it isn't valid JSON */
export function readManifest(folder: string): Manifest {
  const file = join(folder, "package.json");
  if (!existsSync(file)) return {};
  const manifest = tryParseJson(readFileSync(file, "utf8").trimStart());
  if (typeof manifest !== "object" || manifest === null) throw new UsageError(`${file} isn't valid JSON.`);
  return manifest;
}

export function allDependencies({
  dependencies,
  devDependencies,
  optionalDependencies,
}: Manifest): Record<string, string> {
  return { ...devDependencies, ...optionalDependencies, ...dependencies };
}

/**
 * Returns the nearest folder that depends on raftlab, searching upward from `folder`. The search stops at a kit's root.
 */
function findDependentFolder(folder: string): string | undefined {
  const manifest = readManifest(folder);
  if ("raftlab" in allDependencies(manifest)) return folder;
  return manifest.name === "raftlab" || dirname(folder) === folder ? undefined : findDependentFolder(dirname(folder));
}

/**
 * Returns the folder that depends on raftlab and contains `program`, either in its node_modules or among its own files.
 */
export function ownerOf(program: string): string | undefined {
  return findDependentFolder(installedIn(program) ?? dirname(program));
}

/** Returns the folder in whose node_modules a path lies, or undefined if it is in none. */
function installedIn(path: string): string | undefined {
  const at = path.indexOf(`${sep}node_modules${sep}`);
  return at < 0 ? undefined : resolve(path.slice(0, at + 1));
}

function hasSettings(folder: string | undefined): folder is string {
  return folder !== undefined && existsSync(join(folder, SETTINGS_FILE));
}

interface Invocation {
  /** The folder of the running package or checkout. */
  kit: string;
  /** The path that was used to start the program, without resolving symlinks. */
  program: string;
  cwd: string;
}

/**
 * Returns the course's folder, or undefined for a checkout, which is its own course. The course is found from the
 * program's location. Trusting the current folder instead would let a submission pose as a course and get its code
 * run.
 *
 * @throws UsageError if the current folder is a course with a different raftlab, or if a course is needed and none is
 *   found
 */
export function findCourse({ kit, program, cwd }: Invocation): string | undefined {
  const programsFolder = ownerOf(program);
  if (hasSettings(programsFolder)) return programsFolder;
  const currentProject = findDependentFolder(cwd);
  const installingProject = installedIn(kit);
  if (hasSettings(currentProject)) {
    // If the course is an npm workspace, raftlab is installed in the enclosing project.
    if (
      installingProject !== undefined &&
      currentProject.startsWith(installingProject + sep) &&
      "workspaces" in readManifest(installingProject)
    )
      return currentProject;
    throw new UsageError(
      `${currentProject} is a course with its own raftlab: run npm install there, and then use npx raftlab.`,
    );
  }
  // npx starts a checkout through a link in its own cache folder, which isn't a course.
  if (installingProject === undefined) return undefined;
  // A folder that depends on raftlab is a course even without a settings file.
  if (programsFolder !== undefined) return programsFolder;
  throw new UsageError(
    "This folder is not part of a course: change to your course folder, or create one with raftlab init DIR.",
  );
}
