/**
 * Finishes a merge whose conflicts are only between two releases, as when partners have updated in different weeks.
 * The student can't choose between those files, and needn't: the update that follows replaces them.
 */
const { checkOut } = require("./checkout.cjs");
const { changeTree, Committer, storeWork } = require("./commits.cjs");
const { isTester, listFiles, readVersion, SUMS, Sums } = require("./files.cjs");
const { git, listConflicts, objectId } = require("./git.cjs");

/** @param {string} commit @returns {{ files: import("./files.cjs").Files; sums: Sums }} */
function readSide(commit) {
  const files = listFiles(commit);
  return { files, sums: new Sums([readVersion(files.get(SUMS))]) };
}

/** @returns {string[]} the conflicts that only she can resolve */
function listOwnConflicts() {
  const sides = objectId("MERGE_HEAD") === undefined ? [] : ["HEAD", "MERGE_HEAD"].map(readSide);
  const isReleased = (path) => {
    // Neither side has the path if git has moved a new file into a renamed folder.
    const holders = sides.filter(({ files }) => files.has(path));
    return holders.length > 0 && holders.every(({ files, sums }) => sums.has(path, files.get(path)));
  };
  return listConflicts().filter((path) => !isTester(path) && !isReleased(path));
}

/** @returns {boolean} */
function isMergeOfReleases() {
  return objectId("MERGE_HEAD") !== undefined && listConflicts().length > 0 && listOwnConflicts().length === 0;
}

/** Resolves each conflict with her side's version, and commits the merge. */
function finishMergeOfReleases() {
  const ours = listFiles("HEAD");
  const hasAutostash = objectId("MERGE_AUTOSTASH") !== undefined;
  // The first commit has the files as they are, because she may have edited one since the conflict.
  const committer = new Committer();
  const { all } = storeWork(ours);
  const merge = committer.commit(all, "Merge two releases of the course", "HEAD", "MERGE_HEAD");
  const tree = changeTree(all, new Map(listConflicts().map((path) => [path, ours.get(path)])));
  const resolved = committer.commit(tree, "Resolve the conflicts in the course's files", merge);
  checkOut(merge, resolved);
  console.log("Finished your merge, whose conflicts were only in the course's files.");
  // The reset has moved the edits that git set aside for the merge to the stash.
  if (hasAutostash) git("stash", "pop", "--quiet");
}

module.exports = { finishMergeOfReleases, isMergeOfReleases, listOwnConflicts };
