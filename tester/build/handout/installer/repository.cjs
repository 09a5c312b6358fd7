/** Makes the student's repository ready for an update, or says what she must do first. */
const { existsSync, readFileSync, realpathSync } = require("node:fs");
const { join } = require("node:path");
const { git, gitFile, HANDOUT, objectId, Stop, tryGit } = require("./git.cjs");
const { finishMergeOfReleases, listOwnConflicts } = require("./two-releases.cjs");

/** The updater of 0.11 gives its merges this message. */
const OLD_MERGE = "Merge the course's release";

/** git's commands that can stop halfway, by the file that they leave. */
const UNFINISHED = {
  "rebase-apply/applying": "am",
  "rebase-apply": "rebase",
  "rebase-merge": "rebase",
  MERGE_HEAD: "merge",
  CHERRY_PICK_HEAD: "cherry-pick",
  REVERT_HEAD: "revert",
};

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

/** @throws {Stop} */
function checkNothingIsUnfinished() {
  const [, command] = Object.entries(UNFINISHED).find(([file]) => existsSync(gitFile(file))) ?? [];
  const conflicts = listOwnConflicts();
  const isUnfinished = command !== undefined && !isInOldMerge();
  if (!isUnfinished && conflicts.length === 0) return;
  const finish =
    conflicts.length > 0
      ? `git has marked conflicts in ${conflicts.join(", ")}.\nResolve them, and run git add on each file.`
      : `You are in the middle of a git ${command}. git status shows how to finish it.`;
  const undo = `Or undo the ${command}. Copy your files first, because this discards new edits:\n  git ${command} --abort`;
  throw new Stop([finish, ...(isUnfinished ? [undo] : []), "Then run make update again."].join("\n"));
}

/** @param {number} number @returns {string} */
function unusedBranch(number = 1) {
  const name = number === 1 ? "my-work" : `my-work-${number}`;
  return objectId(`refs/heads/${name}`) === undefined ? name : unusedBranch(number + 1);
}

/** @returns {string} the current branch @throws {Stop} */
function prepareRepository() {
  checkFolder();
  if (!isInOldMerge()) finishMergeOfReleases();
  checkNothingIsUnfinished();
  const branch = tryGit("symbolic-ref", "HEAD")?.replace("refs/heads/", "");
  if (branch !== undefined) return branch;
  throw new Stop(
    `You aren't on a branch, so an update could get lost.\nSwitch to your branch, or start one here. Then run make update again:\n  git switch -c ${unusedBranch()}`,
  );
}

module.exports = { prepareRepository };
