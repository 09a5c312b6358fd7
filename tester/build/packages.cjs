/** Runs `npm ci` in a checkout if it lacks packages. It is plain JavaScript, because it runs first. */
const { spawnSync } = require("node:child_process");
const { existsSync, readFileSync } = require("node:fs");
const { join } = require("node:path");

/** No package needs its install script, and the kit's own would build more than most commands need. */
const NPM_CI = "npm ci --include=dev --ignore-scripts";

/** @param {string} lockFile @returns {Record<string, { version?: string; optional?: boolean }>} */
function packagesIn(lockFile) {
  return existsSync(lockFile) ? JSON.parse(readFileSync(lockFile, "utf8")).packages : {};
}

/**
 * Whether npm's record of node_modules has every package of the lock file. An optional one may be for another system.
 *
 * @param {string} kit @returns {boolean}
 */
function hasAllPackages(kit) {
  const installed = packagesIn(join(kit, "node_modules", ".package-lock.json"));
  return Object.entries(packagesIn(join(kit, "package-lock.json"))).every(([path, { version, optional }]) => {
    if (path === "") return true;
    return path in installed ? installed[path].version === version : optional === true;
  });
}

/** @param {string} kit @returns {boolean} false if npm failed, in which case it has printed the reason */
function installPackages(kit) {
  process.stderr.write("Installing the packages with npm ci ...\n");
  // On Windows, npm is a script that needs a shell.
  const how = { cwd: kit, shell: true, stdio: ["ignore", "ignore", "inherit"] };
  // npm's cache is much faster. If it is stale, the second attempt asks the registry.
  const attempts = ["--prefer-offline --loglevel=silent", "--loglevel=error"];
  return attempts.some((options) => spawnSync(`${NPM_CI} ${options}`, how).status === 0);
}

module.exports = { hasAllPackages, installPackages };
