/** Runs git in the handout. */
const { spawnSync } = require("node:child_process");
const { mkdtempSync, rmSync } = require("node:fs");
const { join, resolve } = require("node:path");
const { lockFolder } = require("./lock.cjs");
const { Stop } = require("./stop.cjs");

const HANDOUT = join(__dirname, "..", "..");

/** @typedef {{ input?: string | Buffer; index?: string }} GitOptions `index` is a file that replaces her own index */

/**
 * @param {string[]} args @param {GitOptions} options
 * @returns {import("node:child_process").SpawnSyncReturns<Buffer>}
 */
function run(args, { input, index } = {}) {
  const env = { ...process.env, ...(index && { GIT_INDEX_FILE: index }) };
  const result = spawnSync("git", args, { cwd: HANDOUT, env, input, maxBuffer: Infinity });
  if (result.error?.code === "ENOENT") throw new Stop("git isn't installed.");
  // Callers take a failure for an answer, such as "there is no such commit".
  if (result.signal !== null) throw new Stop(`git was stopped by ${result.signal}. Run make update again.`);
  return result;
}

/** @param {...string} args @returns {Buffer | undefined} what git prints, or undefined if it fails */
function gitBytes(...args) {
  const { status, stdout } = run(args);
  return status === 0 ? stdout : undefined;
}

/** @param {...string} args @returns {string | undefined} what git prints, or undefined if it fails */
function tryGit(...args) {
  return gitBytes(...args)
    ?.toString()
    .trim();
}

/** @param {GitOptions} options @param {...string} args @returns {string} what git prints @throws {Stop} */
function gitWith(options, ...args) {
  const { status, stdout, stderr } = run(args, options);
  if (status !== 0) throw new Stop(`git says:\n${`${stderr}${stdout}`.trim()}\nFix that, and run make update again.`);
  return stdout.toString().trim();
}

/** @param {...string} args @returns {string} what git prints @throws {Stop} with git's own message */
function git(...args) {
  return gitWith({}, ...args);
}

/** @param {string} command @param {...string} args @returns {string[]} the entries that the command lists */
function gitEntries(command, ...args) {
  return git(command, "-z", ...args)
    .split("\0")
    .filter((entry) => entry !== "");
}

/** @returns {string[]} the paths that git hasn't merged */
function listConflicts() {
  return gitEntries("diff", "--name-only", "--diff-filter=U");
}

/** @param {string} name such as "HEAD" or "HEAD:README.md" @returns {string | undefined} */
function objectId(name) {
  return tryGit("rev-parse", "--quiet", "--verify", name);
}

/** @param {string} earlier @param {string} later @returns {boolean} */
function isAncestor(earlier, later) {
  return tryGit("merge-base", "--is-ancestor", earlier, later) !== undefined;
}

/** @param {string} name @returns {string} the path of one of git's own files, such as MERGE_HEAD */
function gitFile(name) {
  return resolve(HANDOUT, git("rev-parse", "--git-path", name));
}

/**
 * The folder is on the handout's disk, so files can be renamed into place. After a kill, it goes with the update's
 * lock.
 *
 * @template T @param {(folder: string) => T} use @returns {T}
 */
function inScratchFolder(use) {
  const folder = mkdtempSync(join(lockFolder("update"), "scratch-"));
  try {
    return use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

module.exports = {
  git,
  gitBytes,
  gitEntries,
  gitFile,
  gitWith,
  HANDOUT,
  inScratchFolder,
  isAncestor,
  listConflicts,
  objectId,
  run,
  tryGit,
};
