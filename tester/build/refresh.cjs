/** Brings a checkout's build up to date, for make, npm's scripts, jest and `npx raftlab`. */
require("../base/platform/needs-node.cjs");
const { join } = require("node:path");
const { isStale } = require("./build-stamp.cjs");
const { findPackage, installPackages, isForAnotherSystem } = require("./packages.cjs");

const KIT = join(__dirname, "..", "..");

/**
 * Whether the build's packages are installed for this system, here or above. A grader may have left out the others.
 *
 * @returns {boolean}
 */
function canBuild() {
  return findPackage("ts-node", KIT) !== undefined && !isForAnotherSystem(KIT);
}

/** @param {string[]} outputs @returns {boolean} whether the build succeeded */
function build(outputs) {
  const { spawnSync } = require("node:child_process");
  const args = ["--require=ts-node/register/transpile-only", "tester/build/build.ts", ...outputs];
  // Standard output belongs to the command that follows.
  return spawnSync(process.execPath, args, { cwd: KIT, stdio: ["ignore", 2, 2] }).status === 0;
}

/**
 * Brings the build up to date. In a new clone, it first installs the packages.
 *
 * @param {string[]} more outputs to build in any case
 * @returns {boolean} false if that failed, in which case the reason has been printed
 */
function refresh(more = []) {
  if (!canBuild() && !installPackages(KIT)) return false;
  if (!isStale(KIT)) return more.length === 0 || build(more);
  process.stderr.write("Building raftlab ...\n");
  return build(["kit", ...more]);
}

module.exports = { refresh };
