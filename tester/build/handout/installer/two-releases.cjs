/**
 * Finishes a merge whose conflicts are only between two releases, as when partners have updated in different weeks.
 * The student can't choose between those files, and needn't: the update that follows replaces them.
 */
const { changeTree, Committer, storeWork } = require("./commits.cjs");
const { isTester, listFiles, readVersion, SUMS, Sums } = require("./files.cjs");
const { git, listConflicts, objectId } = require("./git.cjs");

/** @param {string} commit @returns {(path: string) => boolean} whether it lacks that file, or has the kit's version */
function isReleasedIn(commit) {
  const files = listFiles(commit);
  const sums = new Sums([readVersion(files.get(SUMS))]);
  return (path) => !files.has(path) || sums.has(path, files.get(path));
}

/** @returns {string[]} the conflicts that only she can resolve */
function listOwnConflicts() {
  const conflicts = listConflicts().filter((path) => !isTester(path));
  if (objectId("MERGE_HEAD") === undefined) return conflicts;
  const sides = ["HEAD", "MERGE_HEAD"].map(isReleasedIn);
  return conflicts.filter((path) => !sides.every((isReleased) => isReleased(path)));
}

/** Does nothing if git isn't in such a merge. */
function finishMergeOfReleases() {
  const other = objectId("MERGE_HEAD");
  const conflicts = listConflicts();
  if (other === undefined || conflicts.length === 0 || listOwnConflicts().length > 0) return;
  const ours = listFiles("HEAD");

  // The first commit has the files as they are, because she may have edited one since the conflict.
  const committer = new Committer();
  const { all } = storeWork(ours);
  const merge = committer.commit(all, "Merge two releases of the course", "HEAD", other);
  const tree = changeTree(all, new Map(conflicts.map((path) => [path, ours.get(path)])));
  const settled = committer.commit(tree, "Resolve the conflicts in the course's files", merge);
  git("reset", "--quiet", merge, "--");
  git("add", "--update");
  git("reset", "--quiet", "--keep", settled, "--");
  console.log("Finished your merge, whose conflicts were only in the course's files.");
}

module.exports = { finishMergeOfReleases, listOwnConflicts };
