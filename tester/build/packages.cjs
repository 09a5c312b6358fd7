/** Installs the packages that a checkout or a handout lacks. It is plain JavaScript, because it runs first. */
const { spawnSync } = require("node:child_process");
const { existsSync, readFileSync } = require("node:fs");
const { join } = require("node:path");

/**
 * @param {string} lockFile
 * @returns {Record<string, { version?: string; optional?: boolean }> | undefined} undefined if the file isn't JSON,
 *   such as after a conflict in git. npm can repair that.
 */
function packagesIn(lockFile) {
  try {
    return existsSync(lockFile) ? JSON.parse(readFileSync(lockFile, "utf8")).packages : {};
  } catch {
    return undefined;
  }
}

/**
 * Whether npm's record of node_modules has every package of the lock file. An optional one may be for another system.
 *
 * @param {string} kit @returns {boolean}
 */
function hasAllPackages(kit) {
  const installed = packagesIn(join(kit, "node_modules", ".package-lock.json"));
  const locked = packagesIn(join(kit, "package-lock.json"));
  if (installed === undefined || locked === undefined) return false;
  return Object.entries(locked).every(([path, { version, optional }]) => {
    if (path === "") return true;
    return path in installed ? installed[path].version === version : optional === true;
  });
}

/**
 * Runs an npm command that installs packages. No package needs its install script, and the kit's own would build more
 * than most commands need.
 *
 * @param {string} cwd @param {string} command
 * @param {{ isQuiet?: boolean }} options whether npm keeps the reason for a failure to itself
 * @returns {boolean} whether it succeeded
 */
function npm(cwd, command, { isQuiet = false } = {}) {
  // On Windows, npm is a script that needs a shell.
  const spawnOptions = { cwd, shell: true, stdio: ["ignore", "ignore", "inherit"] };
  // npm's cache is much faster. If it is stale, the second attempt asks the registry.
  const attempts = ["--prefer-offline --loglevel=silent", `--loglevel=${isQuiet ? "silent" : "error"}`];
  const commandLine = `npm ${command} --include=dev --ignore-scripts --no-audit --no-fund`;
  return attempts.some((options) => spawnSync(`${commandLine} ${options}`, spawnOptions).status === 0);
}

/** @param {string} kit @returns {boolean} false if npm failed, in which case it has printed the reason */
function installPackages(kit) {
  process.stderr.write("Installing the packages with npm ci ...\n");
  return npm(kit, "ci");
}

module.exports = { hasAllPackages, installPackages, npm };
