/** Runs git in the student's repository (the handout), for the script that merges the course's updates. */
const { spawnSync } = require("node:child_process");
const { join } = require("node:path");

const HANDOUT = join(__dirname, "..", "..");

/** A reason to stop, in a sentence for the student. */
class Stop extends Error {}

/** @param {string[]} args @returns {import("node:child_process").SpawnSyncReturns<Buffer>} */
function run(args) {
  const result = spawnSync("git", args, { cwd: HANDOUT, maxBuffer: Infinity });
  if (result.error !== undefined) throw new Stop("git isn't installed.");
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

/** @param {...string} args @returns {string} what git prints @throws {Stop} with git's own message */
function git(...args) {
  const { status, stdout, stderr } = run(args);
  if (status !== 0) throw new Stop(`git ${args[0]} failed:\n${`${stderr}${stdout}`.trim()}`);
  return stdout.toString().trim();
}

/** @param {string} command @param {...string} args @returns {string[]} the paths that the command lists */
function gitPaths(command, ...args) {
  return git(command, "-z", ...args)
    .split("\0")
    .filter((path) => path !== "");
}

module.exports = { git, gitBytes, gitPaths, HANDOUT, Stop, tryGit };
