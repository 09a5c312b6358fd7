/** Runs git in the handout. */
const { spawnSync } = require("node:child_process");
const { mkdtempSync, rmSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join, resolve } = require("node:path");

const HANDOUT = join(__dirname, "..", "..");

/** A reason to stop, in a sentence for the student. */
class Stop extends Error {}

/** @typedef {{ input?: string | Buffer; index?: string }} GitOptions `index` is a file that replaces her own index */

/**
 * @param {string[]} args @param {GitOptions} options
 * @returns {import("node:child_process").SpawnSyncReturns<Buffer>}
 */
function run(args, { input, index } = {}) {
  const env = { ...process.env, ...(index && { GIT_INDEX_FILE: index }) };
  const result = spawnSync("git", args, { cwd: HANDOUT, env, input, maxBuffer: Infinity });
  if (result.error?.code === "ENOENT") throw new Stop("git isn't installed.");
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

/** @template T @param {(folder: string) => T} use @returns {T} */
function inScratchFolder(use) {
  const folder = mkdtempSync(join(tmpdir(), "raftlab-update-"));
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
  Stop,
  tryGit,
};
