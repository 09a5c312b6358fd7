/** Brings a checkout's build up to date, for make, npm's scripts, jest and `npx raftlab`. */
const { existsSync } = require("node:fs");
const { join } = require("node:path");
const { isStale } = require("./build-stamp.cjs");

const KIT = join(__dirname, "..", "..");

/**
 * Runs Node in the kit's folder, and returns whether it succeeded. Standard output belongs to the command that follows.
 */
function succeeds(...args) {
  const { spawnSync } = require("node:child_process");
  return spawnSync(process.execPath, args, { cwd: KIT, stdio: ["ignore", 2, 2] }).status === 0;
}

/** Whether the build's packages are installed, here or in a folder above. */
function hasPackages() {
  return require.resolve.paths("ts-node").some((folder) => existsSync(join(folder, "ts-node")));
}

/**
 * Returns the step of install.cjs that a checkout needs. The first one replaces node_modules, so it is only for a new
 * clone.
 */
function installStep(kit) {
  return existsSync(join(kit, "node_modules")) ? "rest" : "first";
}

/**
 * Brings the build up to date. In a new clone, it first installs the packages that the labs need.
 *
 * @param {string[]} more outputs to build in any case
 * @returns {boolean} false if that failed, in which case the reason has been printed
 */
function refresh(more = []) {
  if (!hasPackages() && !succeeds("tester/build/install.cjs", installStep(KIT))) return false;
  const words = [...(isStale(KIT) ? ["kit"] : []), ...more];
  return words.length === 0 || succeeds("--require=ts-node/register/transpile-only", "tester/build/build.ts", ...words);
}

module.exports = { installStep, refresh };
