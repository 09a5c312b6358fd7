/**
 * Makes git take from a handout only the files that the command wrote. No pattern can know every private file, so git
 * gets a list, and ignores the rest. The list is in .git/info/exclude, which no clone inherits: in a .gitignore, it
 * would hide the students' own files from their git.
 */
import { join, posix, resolve } from "node:path";
import { without } from "../../base/lists";
import { HANDOUT_PACKAGE } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";
import { escapeForGit, git, listUntracked } from "../../base/platform/git";
import { excludeFromRepository } from "../../base/private-files";
import { readTextOrEmpty } from "../../base/read-text";
import { realPath } from "../../base/real-path";
import { few, listFew } from "../../base/text/few";
import { line, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { writeWholeFile } from "../../base/whole-file";

const NAMED_MAX = 10;

/** What `make` installs and builds in a handout. */
const GENERATED = ["node_modules", BUILT, HANDOUT_PACKAGE];

/**
 * Gives the folder a repository, unless it has one, or one above it already tracks some of its files. That one would
 * otherwise take the folder too, so it is told not to.
 */
function createRepository(folder: string): void {
  const { code, output: prefix } = git(folder, "rev-parse", "--show-prefix");
  if (code === 0 && (prefix === "" || git(folder, "ls-files").output !== "")) return;
  excludeFromRepository(realPath(folder));
  git(folder, "init", `--initial-branch=${git(folder, "config", "init.defaultBranch").output || "main"}`);
}

/** Returns the lines that let git take these paths. It looks only into the folders that are listed too. */
export function listPatterns(paths: readonly string[]): string[] {
  const withFolders = new Set(paths);
  for (const path of withFolders) if (posix.dirname(path) !== ".") withFolders.add(`${posix.dirname(path)}/`);
  return [...withFolders].sort().map((path) => `!/${escapeForGit(path)}`);
}

/**
 * Replaces a folder's list in a file of patterns. The user's own lines come after it, so they can still hold a file
 * back.
 *
 * @param prefix the folder's path in the repository, with a final slash, or ""
 * @param paths the files in that folder, or undefined to remove the list
 */
function writeList(file: string, prefix: string, paths?: readonly string[]): void {
  const everything = `/${escapeForGit(prefix)}**`;
  const first = `# raftlab handout lists what git takes from ${everything}. For another file, use git add --force.`;
  const last = `# End of the list for ${everything}`;
  const lines = readTextOrEmpty(file).split(/\r?\n/);
  const start = lines.indexOf(first);
  const end = lines.indexOf(last);
  const own = start < 0 || end < start ? lines : lines.toSpliced(start, end + 1 - start);
  const list = paths ? [first, everything, ...listPatterns(paths.map((path) => prefix + path)), last] : [];
  writeWholeFile(file, [...list, ...own].join("\n"));
}

/** All worktrees share info/exclude, where the list would hide the others' new files. So this one gets its own file. */
function writeListOfWorktree(folder: string, shared: string, prefix: string, paths: readonly string[]): void {
  const gitFolder = git(folder, "rev-parse", "--absolute-git-dir").output;
  const list = join(gitFolder, "handout.exclude");
  const config = join(gitFolder, "handout.config");
  writeList(list, prefix, paths);
  git(folder, "config", "--file", config, "core.excludesFile", list);
  git(folder, "config", `includeIf.gitdir:${escapeForGit(gitFolder)}.path`, config);
  if (realPath(shared) === realPath(join(gitFolder, "info/exclude"))) writeList(shared, prefix);
}

/** @throws UsageError if git would take another file all the same, as a `!` line in a .gitignore outranks the list */
function checkListHolds(folder: string, paths: readonly string[]): void {
  const others = without(listUntracked(folder), paths);
  if (others.length > 0)
    throw new UsageError(
      `Don't commit ${folder} yet. A line that starts with ! in a .gitignore or in .git/info/exclude makes git take files that this command didn't write: ${listFew(others, NAMED_MAX)}. Remove that line. To hand out a file of your own, use git add --force.`,
    );
}

function describeLeftOut(folder: string): Shown[] {
  const ignored = listUntracked(folder, "--ignored", "--", ...GENERATED.map((path) => `:!${path}`));
  const named = ignored.filter((path) => !path.endsWith(".new"));
  if (named.length === 0) return [];
  const rows = few(named, NAMED_MAX).map((path) => line`  ${shownLine(path)}`);
  return [line`Git leaves these out. To hand one out, use git add --force:`, ...rows];
}

/**
 * Lets git take only these files, and those that it tracks. Returns what to tell the instructor.
 *
 * @throws UsageError if git would take others
 */
export function limitGitTo(folder: string, paths: readonly string[]): Shown[] {
  createRepository(folder);
  const { code, output } = git(folder, "rev-parse", "--git-path", "info/exclude");
  if (code !== 0) {
    // A later `git init` keeps this file.
    writeList(join(folder, ".git/info/exclude"), "", paths);
    return [line`git doesn't run in ${shownLine(folder)}. Publish only the files that its SHA256SUMS lists.`];
  }
  const file = resolve(realPath(folder), output);
  const prefix = git(folder, "rev-parse", "--show-prefix").output;
  const hasOtherWorktrees = git(folder, "worktree", "list", "--porcelain").output.includes("\nworktree ");
  if (hasOtherWorktrees) writeListOfWorktree(folder, file, prefix, paths);
  else writeList(file, prefix, paths);
  checkListHolds(folder, paths);
  return describeLeftOut(folder);
}
