/** `raftlab init DIR`: creates a course, which is a folder that depends on raftlab. */
import { appendFileSync, existsSync, lstatSync } from "node:fs";
import { join, resolve, sep } from "node:path";
import { closeToOthers } from "../../base/close-to-others";
import { kitRoot, projectRoot } from "../../base/kit-root";
import { line, shownLine } from "../../base/text/shown";
import { checkIsOutsideHandouts } from "../../base/private-files";
import { readText } from "../../base/read-text";
import { UsageError } from "../../base/usage-error";
import { writeWholeFile } from "../../base/whole-file";
import { readManifest, ownerOf, allDependencies } from "../../build/installed/find-course";
import { generateCourseFiles, NO_FETCH, pathOfSpec } from "../../build/installed/new-course";
import { vendorKit } from "../../build/installed/vendored-kit";
import { giveSaltTo } from "../../grade/course-salt";
import { quoteArgument } from "../../report/run-commands";
import { EXIT } from "../../run/outcome";
import type { Scope } from "../../settings";
import { loadLanguages } from "../../submission/languages";
import { say } from "../say";

interface InitOptions {
  kit?: string;
  scope?: Scope;
}

/** Matches a git source, as npm saves it in a package.json. */
const GIT_SPEC = /^(git(\+\w+)?|github|gitlab|bitbucket):/;

/** Returns the npm spec for raftlab, and the folder that a path in the spec is relative to. */
function findKitSource({ kit }: InitOptions): [spec: string, from: string] {
  if (kit !== undefined) {
    const path = pathOfSpec(kit, process.cwd());
    if (kit.trim() !== "" && (path === undefined || existsSync(path))) return [kit, process.cwd()];
    throw new UsageError(`--kit takes a tarball, a checkout or a git URL, but "${kit}" doesn't exist.`);
  }
  const owner = ownerOf(process.argv[1]);
  if (owner !== undefined) return [allDependencies(readManifest(owner)).raftlab, owner];
  if (projectRoot() === kitRoot()) return [".", kitRoot()];
  throw new UsageError("Use --kit to say where the course installs raftlab from: a tarball, a checkout or a git URL.");
}

/**
 * Returns the course's files and its install command. The course gets a vendored copy of raftlab, which is a package
 * stored inside the course's folder. If the folder already depends on raftlab, its package.json is left alone, so the
 * install command must name that copy.
 */
function planCourseFiles(
  folder: string,
  options: InitOptions,
): { files: Map<string, string | Buffer>; install: string } {
  const source = findKitSource(options);
  const isInstalled = options.kit === undefined && "raftlab" in allDependencies(readManifest(folder));
  // npm has just built this package from git, and would build it again for the course and for each copy of it.
  const isJustBuilt = options.kit === undefined && !isInstalled && GIT_SPEC.test(source[0]);
  const vendored = isJustBuilt ? vendorKit(".", kitRoot()) : vendorKit(...source);
  const files = new Map<string, string | Buffer>(generateCourseFiles(kitRoot(), vendored.spec, options.scope));
  if (isInstalled) files.delete("package.json");
  for (const existingName of [".npmrc", ...loadLanguages().map(({ versionFile }) => versionFile)])
    if (existsSync(join(folder, existingName))) files.delete(existingName);
  // A source needs no copy if it is already inside the course's folder, or if it isn't a local path.
  const needsNoCopy = pathOfSpec(...source)?.startsWith(resolve(folder) + sep) ?? true;
  if (isInstalled && needsNoCopy) return { files, install: "npm install" };
  const install = isInstalled ? `npm install ${vendored.spec}` : "npm install";
  return { files: new Map([...files, ...vendored.files]), install };
}

export function init(folder: string, options: InitOptions): number {
  checkIsOutsideHandouts(folder);
  const { files, install } = planCourseFiles(folder, options);
  const conflict = [...files.keys()].find((path) => lstatSync(join(folder, path), { throwIfNoEntry: false }));
  if (conflict !== undefined)
    throw new UsageError(`${join(folder, conflict)} exists, so nothing was written: move it, or name another folder.`);
  const isNew = !existsSync(folder);
  for (const [path, text] of files) writeWholeFile(join(folder, path), text);
  // Unless .npmrc has its own `yes` setting, add the one that stops npx from downloading a package that isn't
  // installed.
  if (!/^\s*yes\s*=/m.test(readText(folder, ".npmrc"))) appendFileSync(join(folder, ".npmrc"), `\n${NO_FETCH}`);
  // Root runs submissions as the user `nobody`, who must be able to read the course's kit.
  if (isNew && process.getuid?.() !== 0) closeToOthers(folder);
  const saltFiles = giveSaltTo(folder);
  say(line`Wrote a course to ${shownLine(folder)}:`);
  for (const path of [...files.keys(), ...saltFiles]) say(line`  ${shownLine(path)}`);
  say(line`\nsalt.txt is the secret behind the hidden seeds. Git leaves it out, so keep a copy.`);
  say(line`\nNext:\n  cd ${quoteArgument(folder)}\n  ${shownLine(install)}\n  npx raftlab list`);
  return EXIT.pass;
}
