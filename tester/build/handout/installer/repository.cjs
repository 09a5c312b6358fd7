/** Checks that the student's repository is ready for an update, and says what to do if it isn't. */
const { existsSync, readdirSync, readFileSync, realpathSync, rmSync, statSync } = require("node:fs");
const { join, resolve } = require("node:path");
const { git, gitFile, HANDOUT, objectId, tryGit } = require("./git.cjs");
const { Stop } = require("./stop.cjs");
const { isMergeOfReleases, listOwnConflicts } = require("./two-releases.cjs");

/** The updater of 0.11 gives its merges this message. */
const OLD_MERGE = "Merge the course's release";

/** git's commands that can stop halfway, by the folder or the ref that they leave. */
const UNFINISHED = {
  "rebase-apply/applying": "am",
  "rebase-apply": "rebase",
  "rebase-merge": "rebase",
  MERGE_HEAD: "merge",
  CHERRY_PICK_HEAD: "cherry-pick",
  REVERT_HEAD: "revert",
};

/** How far the age of a lock that a killed update's git left can be from that update's last sign of life. */
const LOCK_AGE_MS = { before: 10_000, after: 2_000 };

/** @param {string} name @returns {boolean} whether that folder or ref exists. With reftable, a ref isn't a file. */
function isLeft(name) {
  return name.endsWith("_HEAD") ? objectId(name) !== undefined : existsSync(gitFile(name));
}

/** A git that is killed leaves its lock files, which stop every later command. @param {number} killedAtMs */
function removeGitLocks(killedAtMs) {
  const folder = resolve(HANDOUT, git("rev-parse", "--git-common-dir"));
  for (const name of readdirSync(folder, { recursive: true }).filter((each) => each.endsWith(".lock"))) {
    const laterMs = statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs - killedAtMs;
    if (laterMs > -LOCK_AGE_MS.before && laterMs < LOCK_AGE_MS.after) rmSync(join(folder, name), { force: true });
  }
}

/** @throws {Stop} */
function checkFolder() {
  const args = ["rev-parse", "--show-toplevel"];
  const top = existsSync(join(HANDOUT, ".git")) ? git(...args) : tryGit(...args);
  if (top === undefined) throw new Stop("This folder isn't a git repository. Run git init, and try again.");
  if (realpathSync.native(top) !== realpathSync.native(HANDOUT))
    throw new Stop("This folder is inside a larger repository.\nClone the course's, and copy your files into it.");
}

/** @returns {boolean} whether the updater of 0.11 stopped in the merge that brought this one */
function isInOldMerge() {
  const message = gitFile("MERGE_MSG");
  return (
    objectId("MERGE_HEAD") !== undefined && existsSync(message) && readFileSync(message, "utf8").startsWith(OLD_MERGE)
  );
}

/** @returns {boolean} whether git is in a merge that the update will finish */
function canFinishMerge() {
  return !isInOldMerge() && isMergeOfReleases();
}

/** @param {string} command @returns {string[]} lines */
function describeUndo(command) {
  const undo = `Or undo the ${command}. Copy your files first, because this discards new edits:\n  git ${command} --abort`;
  return command === "rebase" ? [undo, "If git pull began the rebase, merge instead:\n  git pull --no-rebase"] : [undo];
}

/** @throws {Stop} */
function checkNothingIsUnfinished() {
  if (canFinishMerge()) return;
  const [, command] = Object.entries(UNFINISHED).find(([file]) => !isInOldMerge() && isLeft(file)) ?? [];
  // Only a merge can be finished without resolving the course's files, so git status must list the other conflicts.
  const conflicts = command === undefined || command === "merge" ? listOwnConflicts() : [];
  if (command === undefined && conflicts.length === 0) return;
  const finish =
    conflicts.length > 0
      ? `git has marked conflicts in ${conflicts.join(", ")}.\nResolve them, and run git add on each file.`
      : `You are in the middle of a git ${command}. git status shows how to finish it.`;
  throw new Stop([finish, ...(command ? describeUndo(command) : []), "Then run make update again."].join("\n"));
}

/** @param {number} number @returns {string} */
function unusedBranch(number = 1) {
  const name = number === 1 ? "my-work" : `my-work-${number}`;
  return objectId(`refs/heads/${name}`) === undefined ? name : unusedBranch(number + 1);
}

/** @param {number | undefined} killedAtMs of the last update @returns {string} the current branch @throws {Stop} */
function checkRepository(killedAtMs) {
  checkFolder();
  if (killedAtMs !== undefined) removeGitLocks(killedAtMs);
  checkNothingIsUnfinished();
  const branch = tryGit("symbolic-ref", "HEAD")?.replace("refs/heads/", "");
  if (branch !== undefined) return branch;
  throw new Stop(
    `You aren't on a branch, so an update could get lost.\nSwitch to your branch, or start one here. Then run make update again:\n  git switch -c ${unusedBranch()}`,
  );
}

module.exports = { canFinishMerge, checkRepository };
