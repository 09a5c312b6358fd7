/** Builds trees and commits without touching the student's files, index or branch. git runs no hook for them. */
const { copyFileSync, existsSync, lstatSync, readFileSync, statSync, utimesSync } = require("node:fs");
const { join } = require("node:path");
const { listFiles, OWN_FOLDERS, RECORD, SUMS, Sums } = require("./files.cjs");
const { gitFile, gitWith, HANDOUT, inScratchFolder, objectId, run, tryGit, git } = require("./git.cjs");
const { Stop } = require("./stop.cjs");

/** @param {string} path in the handout @returns {boolean} */
function exists(path) {
  try {
    return lstatSync(join(HANDOUT, path)) !== undefined;
  } catch {
    return false;
  }
}

/** @param {string} copy */
function copyIndex(copy) {
  const index = gitFile("index");
  if (!existsSync(index)) return;
  copyFileSync(index, copy);
  // git compares this time with each file's, to notice an edit in the same instant.
  const { atime, mtime } = statSync(index);
  utimesSync(copy, atime, mtime);
}

/**
 * Stores her work as it is now: the files that git tracks, her new code, and any other file that an update may change.
 *
 * @param {import("./files.cjs").Files} theirs @returns {{ staged: string | undefined; all: string }} trees
 */
function storeWork(theirs) {
  const listed = new Sums([exists(SUMS) ? readFileSync(join(HANDOUT, SUMS)) : undefined]).paths;
  const input = [...new Set([...theirs.keys(), ...listed, RECORD])].filter(exists).join("\0");
  return inScratchFolder((folder) => {
    const index = join(folder, "index");
    copyIndex(index);
    const staged = run(["write-tree"], { index }).stdout.toString().trim() || undefined;
    gitWith({ index }, "add", "--update");
    for (const own of OWN_FOLDERS) run(["add", "--", own], { index });
    const paths = ["--pathspec-from-file=-", "--pathspec-file-nul"];
    if (input !== "") gitWith({ index, input }, "--literal-pathspecs", "add", "--force", ...paths);
    return { staged, all: gitWith({ index }, "write-tree") };
  });
}

/** @param {string} path @returns {Stop} */
function inTheWay(path) {
  return new Stop(`Your ${path} is in the way of the course's files.\nMove it, and run make update again.`);
}

/** @param {string} tree @param {Map<string, string | undefined>} changes @returns {string} a tree @throws {Stop} */
function changeTree(tree, changes) {
  const deleted = `0 ${"0".repeat(tree.length)}`;
  const input = [...changes].map(([path, version = deleted]) => `${version}\t${path}\0`).join("");
  const changed = inScratchFolder((folder) => {
    const index = join(folder, "index");
    gitWith({ index }, "read-tree", tree);
    gitWith({ index, input }, "update-index", "-z", "--index-info");
    return gitWith({ index }, "write-tree");
  });
  // git drops a file to make room for a folder of the same name, and the other way around.
  const after = listFiles(changed);
  const dropped = [...listFiles(tree).keys()].find((path) => !after.has(path) && !changes.has(path));
  if (dropped === undefined) return changed;
  throw inTheWay(dropped);
}

/** git refuses to commit until it has been told a name. */
function ensureIdentity() {
  for (const role of ["AUTHOR", "COMMITTER"])
    if (tryGit("var", `GIT_${role}_IDENT`) === undefined)
      Object.assign(process.env, { [`GIT_${role}_NAME`]: "student", [`GIT_${role}_EMAIL`]: "student@localhost" });
}

class Committer {
  /** Whether she signs her commits, and that hasn't failed. */
  signs = tryGit("config", "--bool", "commit.gpgSign") === "true";

  constructor() {
    ensureIdentity();
  }

  /** @param {string} tree @param {string} message @param {...(string | undefined)} parents @returns {string} */
  commit(tree, message, ...parents) {
    const args = ["commit-tree", tree, "-m", message, ...parents.flatMap((parent) => (parent ? ["-p", parent] : []))];
    const signed = this.signs ? tryGit(...args, "--gpg-sign") : undefined;
    if (this.signs && signed === undefined) console.log("git can't sign commits here, so these are unsigned.");
    this.signs = signed !== undefined;
    return signed ?? git(...args, "--no-gpg-sign");
  }

  /** @param {ReturnType<typeof storeWork>} work @returns {string} HEAD, or a commit after it with her changes */
  saveWork({ staged, all }) {
    let head = objectId("HEAD");
    // A staged version that she has edited since exists nowhere else.
    for (const tree of head === undefined ? [all] : [staged ?? all, all])
      if (head === undefined || objectId(`${head}^{tree}`) !== tree)
        head = this.commit(tree, "Save my work before an update", head);
    return head;
  }
}

module.exports = { changeTree, Committer, exists, inTheWay, storeWork };
