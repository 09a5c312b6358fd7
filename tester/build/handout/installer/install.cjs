/** Installs what a handout lacks: its packages, the link to this folder, and the tester. `make packages` runs it. */
// In a handout, this folder also has the scripts that ../installer.ts copies from elsewhere.
require("./needs-node.cjs");
const { existsSync, readFileSync, rmSync, symlinkSync, unlinkSync } = require("node:fs");
const { join } = require("node:path");
const { lockFolder, withLock } = require("./lock.cjs");
const { findPackage, hasAllPackages, isForAnotherSystem, npm } = require("./packages.cjs");
const { attempt } = require("./stop.cjs");
const unpack = require("./unpack.cjs");

const HANDOUT = join(__dirname, "..", "..");

/** Unlike `npm ci`, this also repairs a package.json or a lock file that was kept from an earlier release. */
const REPAIR = "install ./tester/package";

/** @param {string} folder @returns {{ version: string; dependencies: Record<string, string> }} */
function manifestIn(folder) {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
}

/** Whether `npx raftlab` starts this installer, and the tester has the packages that it was built for. */
function canRunTester() {
  const link = findPackage("raftlab", __dirname);
  if (link === undefined || !existsSync(join(link, "unpack.cjs")) || isForAnotherSystem(__dirname)) return false;
  return Object.entries(manifestIn(__dirname).dependencies).every(([name, version]) => {
    const folder = findPackage(name, __dirname);
    return folder !== undefined && manifestIn(folder).version === version;
  });
}

/** On Windows, a network drive and most memory sticks have no links. The caller holds the lock. */
function canLink() {
  const link = join(lockFolder("install"), `link-${process.pid}`);
  try {
    symlinkSync(__dirname, link, "junction");
    unlinkSync(link);
    return true;
  } catch {
    return false;
  }
}

/** @param {() => boolean} isComplete @returns {boolean} false if npm failed, in which case it has printed the reason */
function installPackages(isComplete) {
  if (!existsSync(lockFolder("install")) && isComplete()) return true;
  return withLock("install", (killedAtMs) => {
    // npm takes a package that it has half written for a whole one, so it must start over after a kill. It also keeps
    // another system's links and commands.
    const isSound =
      killedAtMs === undefined && existsSync(join(HANDOUT, "node_modules")) && !isForAnotherSystem(__dirname);
    if (isSound && isComplete()) return true;
    console.error("Installing the packages in package-lock.json ...");
    // Only a repair rewrites the lock file, which git would count as her change.
    if (!canLink()) {
      if (!isSound) rmSync(join(HANDOUT, "node_modules"), { recursive: true, force: true });
      return npm(HANDOUT, "install --no-save --install-links");
    }
    const command = isSound ? "install --no-save" : "ci";
    return (npm(HANDOUT, command, { isQuiet: true }) && isComplete()) || npm(HANDOUT, REPAIR);
  });
}

/** @returns {boolean} whether the tester can start. If not, the reason has been printed. */
function installTester(isComplete = canRunTester) {
  return attempt(() => installPackages(isComplete) && unpack());
}

module.exports = { installTester };
if (require.main === module) process.exitCode = installTester(() => canRunTester() && hasAllPackages(HANDOUT)) ? 0 : 1;
