/**
 * Keeps the students' data and the course's secrets out of git, whatever they are called and wherever they are. A
 * command calls one of these functions for each private path that it reads or writes, before it writes there.
 *
 * Nothing here overrides a choice: a path that git tracks stays tracked, and so does one that a `!` line names.
 */
import { spawnSync } from "node:child_process";
import { appendFileSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { isFile, isFolder, listFolder } from "./disk";
import { courseFolder, projectRoot } from "./kit-root";
import { ignoreMachineErrors } from "./machine-error";
import { makeFolder } from "./make-folder";
import { BUILT } from "./outputs";
import { isWithin, realPath } from "./real-path";
import { writeWholeFile } from "./whole-file";

const IGNORE_FILE = ".gitignore";

/**
 * The .gitignore lines of a course, a clone and a handout. They cover the usual names of private files, even before a
 * command has seen them.
 */
export const PRIVATE_NAMES: readonly string[] = [
  "grades/",
  "/grades-*/",
  "/class/",
  "/class-*/",
  "/*.csv",
  "/*.tsv",
  "/*.xlsx",
  "/*.ods",
  "/*.zip",
  "salt.txt*",
  "/.env",
];

const IGNORE_ALL = "# raftlab keeps this folder out of git, because it is private.\n*\n";

/** A file that is committed only so that its folder exists in every copy of the repository. */
const PLACEHOLDER = /^(\.gitkeep|\.keep|readme(\.\w+)?)$/i;

/** The files that identify a graded folder and a download, also without a .gitignore. */
const PRIVATE_MARKERS = ["grading.json", "grades.json", "raftlab-download.json"];

/**
 * Creates a folder for private output, if it doesn't exist. The folder gets its own .gitignore, so it stays out of git
 * even if it is moved, or if a repository is created around it later.
 */
export function makePrivateFolder(folder: string): void {
  if (![IGNORE_FILE, ".git"].some((name) => existsSync(join(folder, name))))
    writeWholeFile(join(folder, IGNORE_FILE), IGNORE_ALL);
  keepOutOfGit(folder);
}

/**
 * Keeps a file, or a folder of the user's, out of git. A course lists it in its .gitignore. Any other repository lists
 * it in .git/info/exclude, because the .gitignore of a clone or a handout goes to students.
 */
export function keepOutOfGit(path: string): void {
  // The path may be a pipe, and a read-only repository can't be committed to.
  ignoreMachineErrors(() => {
    const real = realPath(path);
    if (isWithin(real, projectRoot())) return;
    const course = courseFolder();
    if (course !== undefined && isWithin(course, real)) ignoreInCourse(realPath(course), real);
    const repository = findRepository(dirname(real));
    if (repository === undefined || !isExposed(repository, real)) return;
    const excludeFile = git(repository, "rev-parse", "--git-path", "info/exclude").output;
    addLines(resolve(repository, excludeFile), [patternFor(repository, real)]);
  });
}

/** Returns the private files and folders in a folder that is about to be published, as relative paths. */
export function findPrivateFiles(folder: string): string[] {
  const named = listFolder(folder).filter((name) => hasPrivateName(folder, name));
  return [...new Set([...named, ...findPrivateFolders(folder, "")])].sort();
}

function findPrivateFolders(root: string, path: string): string[] {
  const folder = join(root, path);
  if (!existsSync(folder) || [".git", "node_modules", BUILT].includes(basename(path))) return [];
  const isMarked = PRIVATE_MARKERS.some((name) => isFile(join(folder, name)));
  if (isMarked || ignoresItself(folder)) return [path || "."];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => findPrivateFolders(root, path === "" ? name : `${path}/${name}`));
}

/** As in git, a line that ends in a slash matches only a folder. */
function hasPrivateName(folder: string, name: string): boolean {
  return PRIVATE_NAMES.some((line) => {
    if (line.endsWith("/") && !isFolder(join(folder, name))) return false;
    const pattern = line.replaceAll("/", "").replaceAll(".", "\\.").replace("*", ".*");
    return new RegExp(`^${pattern}$`).test(name);
  });
}

function ignoresItself(folder: string): boolean {
  return readIfFile(join(folder, IGNORE_FILE)) === IGNORE_ALL;
}

/** Adds a path to the course's .gitignore. If that lacks the usual names, also adds the folders that are there. */
function ignoreInCourse(course: string, path: string): void {
  const file = join(course, IGNORE_FILE);
  const isIncomplete = addLines(file, PRIVATE_NAMES);
  const present = isIncomplete ? findPrivateFolders(course, "").map((each) => join(course, each)) : [];
  const repository = findRepository(course);
  for (const each of [path, ...present]) {
    const [top] = relative(course, each).split(sep);
    if (top === "" || hasPrivateName(course, top) || ignoresItself(each)) continue;
    if (repository === undefined || isExposed(repository, each)) addLines(file, [patternFor(course, each)]);
  }
}

/** Returns the .gitignore line that matches exactly this path. */
function patternFor(root: string, path: string): string {
  const names = relative(root, path).split(sep);
  return names.map((name) => `/${name.replace(/[\\*?[]| $/g, "\\$&").replace(/[\r\n]/g, "?")}`).join("");
}

/** Appends the lines that the file lacks, and returns whether there were any. */
function addLines(file: string, lines: readonly string[]): boolean {
  const text = readIfFile(file);
  const present = text.split(/\r?\n/).map((line) => line.replace(/^!/, ""));
  const missing = lines.filter((line) => !present.includes(line));
  if (missing.length === 0) return false;
  makeFolder(dirname(file));
  appendFileSync(file, `${/[^\n]$/.test(text) ? "\n" : ""}${missing.join("\n")}\n`);
  return true;
}

function readIfFile(file: string): string {
  return isFile(file) ? readFileSync(file, "utf8") : "";
}

function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return dirname(folder) === folder ? undefined : findRepository(dirname(folder));
}

/** Whether git neither ignores the path nor tracks anything in it, apart from a placeholder. */
function isExposed(repository: string, path: string): boolean {
  if (ignoresItself(path)) return false;
  const inside = relative(repository, path);
  // With --verbose, the exit code is 1 only if no line matches, not even one with `!`.
  if (git(repository, "check-ignore", "--verbose", "--no-index", "--", `./${inside}`).code !== 1) return false;
  const tracked = git(repository, "--literal-pathspecs", "ls-files", "-z", "--", inside).output.split("\0");
  return tracked.every((file) => file === "" || PLACEHOLDER.test(relative(inside, file)));
}

function git(cwd: string, ...args: string[]): { code: number | null; output: string } {
  const { status, stdout } = spawnSync("git", args, { cwd, encoding: "utf8" });
  return { code: status, output: status === null ? "" : stdout.trim() };
}
