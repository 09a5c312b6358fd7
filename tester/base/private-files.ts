/**
 * Keeps the students' data and the course's secrets out of git and from other users, whatever they are called and
 * wherever they are. A command calls one of these functions for each private path that it reads or writes, before it
 * writes there.
 *
 * Nothing here overrides a choice: a file that git tracks stays tracked, and so does one that a `!` line names.
 */
import { appendFileSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { unique } from "./lists";
import { closeToOthers } from "./close-to-others";
import { isFile, isFolder, listFolder } from "./disk";
import { courseFolder, HANDOUT_PACKAGE, kitRoot, projectRoot, SETTINGS_FILE } from "./kit-root";
import { ignoreMachineErrors } from "./machine-error";
import { makeFolder } from "./make-folder";
import { BUILT } from "./outputs";
import { escapeForGit, git } from "./platform/git";
import { isWithin, realPath } from "./real-path";
import { UsageError } from "./usage-error";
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

const TABLES = ["csv", "tsv", "xlsx", "ods"];

/** A table in labs/ is part of a lab, unless a command reads it as one about students. */
const LAB_TABLES = TABLES.map((ending) => `!/labs/**/*.${ending}`);

/** A course's .gitignore lines, which also cover the tables in its subfolders. */
export const PRIVATE_IN_COURSE: readonly string[] = [
  ...PRIVATE_NAMES,
  ...TABLES.map((ending) => `/*/**/*.${ending}`),
  ...LAB_TABLES,
];

const IGNORE_ALL = "# raftlab keeps this folder out of git, because it is private.\n*\n";

/** The files that identify a graded folder, a download and a course, also without a .gitignore. */
const PRIVATE_MARKERS = ["grading.json", "grades.json", "raftlab-download.json", "salt.fingerprint"];

/**
 * Creates a folder for private output, if it doesn't exist. The folder gets its own .gitignore, so it stays out of git
 * even if it is moved, or if a repository is created around it later.
 */
export function makePrivateFolder(folder: string): void {
  if (![IGNORE_FILE, ".git"].some((name) => existsSync(join(folder, name))))
    writeWholeFile(join(folder, IGNORE_FILE), IGNORE_ALL);
  keepOutOfGit(folder);
  closeToOthers(folder);
}

/** Closes a result to other users, except in a platform's grader, which has no settings file: another user reads it. */
export function closeResultFile(file: string): void {
  if (existsSync(join(kitRoot(), SETTINGS_FILE))) closeToOthers(file);
}

/** @throws UsageError if the course lies in a handout, whose repository would take its hidden tests */
export function checkIsOutsideHandouts(course: string): void {
  const handout = findAbove(dirname(realPath(course)), `${HANDOUT_PACKAGE}/install.cjs`);
  if (handout !== undefined && !existsSync(join(course, ".git")))
    throw new UsageError(
      `A course can't be inside ${handout}, because students get that folder, and would get its hidden tests. Put the course beside it.`,
    );
}

/**
 * Keeps a file, or a folder of the user's, out of git. A course lists it in its .gitignore. Any other repository lists
 * it in .git/info/exclude, because the .gitignore of a clone or a handout goes to students. In a course, the path is
 * also closed to other users.
 */
export function keepOutOfGit(path: string): void {
  // The path may be a pipe, and a read-only repository can't be committed to.
  ignoreMachineErrors(() => {
    const real = realPath(path);
    if (isWithin(real, projectRoot()) || isWithin(join(projectRoot(), "starter"), real)) return;
    const course = courseFolder();
    if (course !== undefined && isWithin(course, real)) ignoreInCourse(realPath(course), real);
    excludeFromRepository(real);
  });
}

/** Keeps a path out of the repository around it, if there is one. @param real has no symlinks */
export function excludeFromRepository(real: string): void {
  const repository = findAbove(dirname(real), ".git");
  if (repository === undefined || !isExposed(repository, real)) return;
  const excludeFile = git(repository, "rev-parse", "--git-path", "info/exclude").output;
  addLines(resolve(repository, excludeFile), [patternFor(repository, real)]);
}

/** The course itself, and its folders that hold no student's work. */
const COURSES_OWN = ["", "labs", "starter", "node_modules", BUILT];

/**
 * Keeps a submission that lies in a course out of git, and returns whether it has just done so. It may also be the
 * instructor's own solution, so it stays as it is if git tracks any of its files, or if it lies elsewhere.
 */
export function keepSubmissionOutOfGit(path: string): boolean {
  const course = courseFolder();
  if (course === undefined || !existsSync(path) || !isWithin(course, path)) return false;
  const root = realPath(course);
  const real = realPath(path);
  const [top] = relative(root, real).split(sep);
  if (COURSES_OWN.includes(top) || hasPrivateName(root, top) || ignoresItself(join(root, top))) return false;
  const repository = findAbove(root, ".git");
  if (repository !== undefined && (listInGit(repository, real, "--cached") !== "" || !isExposed(repository, real)))
    return false;
  return ignoreMachineErrors(() => addLines(join(root, IGNORE_FILE), [patternFor(root, real)])) ?? false;
}

/** Returns the private files and folders in a folder that is about to be published, as relative paths. */
export function findPrivateFiles(folder: string): string[] {
  const named = listFolder(folder).filter((name) => hasPrivateName(folder, name));
  return unique([...named, ...findPrivateFolders(folder, "")]).sort();
}

function findPrivateFolders(root: string, path: string): string[] {
  const folder = join(root, path);
  if (!existsSync(folder) || [".git", "node_modules", BUILT].includes(basename(path))) return [];
  const isMarked = PRIVATE_MARKERS.some((name) => isFile(join(folder, name)));
  if (isMarked || ignoresItself(folder) || isSameCourse(folder)) return [path || "."];
  return findInSubfolders(root, path);
}

function findInSubfolders(root: string, path: string): string[] {
  return readdirSync(join(root, path), { withFileTypes: true })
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

function isSameCourse(folder: string): boolean {
  return existsSync(join(folder, SETTINGS_FILE)) && realPath(folder) === realPath(projectRoot());
}

function ignoresItself(folder: string): boolean {
  return readIfFile(join(folder, IGNORE_FILE)) === IGNORE_ALL;
}

/** Adds a path to the course's .gitignore. If that lacks the usual names, also adds the folders that are there. */
function ignoreInCourse(course: string, path: string): void {
  const file = join(course, IGNORE_FILE);
  closeToOthers(path);
  const isIncomplete = addLines(file, PRIVATE_IN_COURSE);
  const present = isIncomplete ? findInSubfolders(course, "").map((each) => join(course, each)) : [];
  const repository = findAbove(course, ".git");
  for (const each of [path, ...present]) {
    const [top] = relative(course, each).split(sep);
    if (top === "" || hasPrivateName(course, top) || ignoresItself(each)) continue;
    if (repository === undefined || isExposed(repository, each)) addLines(file, [patternFor(course, each)]);
  }
}

/** Returns the .gitignore line that matches exactly this path. */
function patternFor(root: string, path: string): string {
  return `/${escapeForGit(relative(root, path).replaceAll(sep, "/"))}`;
}

/** Appends the lines that the file lacks, and returns whether there were any. */
function addLines(file: string, lines: readonly string[]): boolean {
  const text = readIfFile(file);
  const present = text.split(/\r?\n/);
  const missing = lines.filter((line) => !present.includes(line) && !present.includes(`!${line}`));
  if (missing.length === 0) return false;
  makeFolder(dirname(file));
  appendFileSync(file, `${/[^\n]$/.test(text) ? "\n" : ""}${missing.join("\n")}\n`);
  return true;
}

function readIfFile(file: string): string {
  return isFile(file) ? readFileSync(file, "utf8") : "";
}

/** Returns the nearest folder, from this one upward, that has this path. */
function findAbove(folder: string, path: string): string | undefined {
  if (existsSync(join(folder, path))) return folder;
  return dirname(folder) === folder ? undefined : findAbove(dirname(folder), path);
}

/** Whether git doesn't ignore the path, and the user hasn't chosen to commit it, by a `!` line or by tracking all. */
function isExposed(repository: string, path: string): boolean {
  if (ignoresItself(path)) return false;
  const inside = relative(repository, path);
  // With --verbose, the exit code is 1 only if no line matches, not even one with `!`.
  const match = git(repository, "check-ignore", "--verbose", "--no-index", "--", `./${inside}`);
  if (match.code !== 1 && !LAB_TABLES.some((line) => match.output.includes(`:${line}\t`))) return false;
  const list = (...options: string[]): string => listInGit(repository, path, ...options);
  return list("--cached") === "" || list("--others", "--exclude-standard", "--directory") !== "";
}

function listInGit(repository: string, path: string, ...options: string[]): string {
  return git(repository, "--literal-pathspecs", "ls-files", ...options, "--", relative(repository, path)).output;
}
