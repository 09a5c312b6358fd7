/**
 * Moves the student's files and her branch to another commit.
 *
 * git writes each file in place, so a full disk or a kill would leave files that are cut short, and look like her own
 * work. Here, git writes them all elsewhere first, and then they are renamed. If those few milliseconds are
 * interrupted, each file is either old or new, and the next update does the rest.
 */
const { lstatSync, mkdirSync, readdirSync, rmdirSync, rmSync, writeFileSync } = require("node:fs");
const { dirname, join, posix } = require("node:path");
const { exists, inTheWay } = require("./commits.cjs");
const { SUMS } = require("./files.cjs");
const { git, gitEntries, gitWith, HANDOUT, inScratchFolder } = require("./git.cjs");
const { rename } = require("./rename.cjs");
const { Stop } = require("./stop.cjs");

/** @param {string} from @param {string} to @param {string} kinds git's letters, such as D @returns {string[]} paths */
function listDifferences(from, to, kinds) {
  return gitEntries("diff-tree", "-r", "--name-only", "--ignore-submodules", `--diff-filter=${kinds}`, from, to);
}

/** @param {string} path @returns {string[]} the folders around it, innermost first */
function foldersAbove(path) {
  return path.includes("/") ? [posix.dirname(path), ...foldersAbove(posix.dirname(path))] : [];
}

/** @param {string} path @returns {boolean} */
function isFolder(path) {
  return exists(path) && lstatSync(join(HANDOUT, path)).isDirectory();
}

/** @param {string} commit @param {string[]} paths @param {string} index a temporary one @throws {Stop} */
function checkUnedited(commit, paths, index) {
  gitWith({ index }, "read-tree", commit);
  const edits = gitWith({ index }, "diff", "-z", "--name-only", "--diff-filter=d").split("\0");
  const edited = paths.find((path) => edits.includes(path));
  if (edited !== undefined)
    throw new Stop(`${edited} has changes that git hasn't saved.\nCommit them, and run make update again.`);
}

/** Removes a file, and the folders that become empty. @param {string} path */
function remove(path) {
  if (exists(path) && !isFolder(path)) rmSync(join(HANDOUT, path));
  for (const folder of foldersAbove(path))
    if (isFolder(folder) && readdirSync(join(HANDOUT, folder)).length === 0) rmdirSync(join(HANDOUT, folder));
}

/** @param {string} drafts a folder @param {string} path */
function putInPlace(drafts, path) {
  const file = join(HANDOUT, path);
  if (isFolder(path)) rmdirSync(file);
  mkdirSync(dirname(file), { recursive: true });
  rename(join(drafts, path), file);
}

/**
 * @param {string} from a commit with her files as they are @param {string} to
 * @param {Map<string, Buffer>} untracked more files to write @throws {Stop}
 */
function checkOut(from, to, untracked = new Map()) {
  const deleted = listDifferences(from, to, "D");
  // The checksums come last, because they say which release she has.
  const tracked = listDifferences(from, to, "d").sort((a, b) => Number(a === SUMS) - Number(b === SUMS));
  const obstacle = tracked.flatMap(foldersAbove).find((up) => exists(up) && !isFolder(up) && !deleted.includes(up));
  if (obstacle !== undefined) throw inTheWay(obstacle);
  inScratchFolder((folder) => {
    const index = join(folder, "index");
    const drafts = join(folder, "files");
    gitWith({ index }, "read-tree", to);
    gitWith({ index, input: tracked.join("\0") }, "checkout-index", `--prefix=${drafts}/`, "-z", "--stdin");
    for (const [path, bytes] of untracked) {
      mkdirSync(dirname(join(drafts, path)), { recursive: true });
      writeFileSync(join(drafts, path), bytes);
    }
    checkUnedited(from, [...deleted, ...tracked], join(folder, "earlier-index"));
    for (const path of deleted) remove(path);
    for (const path of [...untracked.keys(), ...tracked]) putInPlace(drafts, path);
  });
  git("reset", "--quiet", to, "--");
}

module.exports = { checkOut };
