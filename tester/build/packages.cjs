/** Installs the packages that a checkout or a handout lacks. It is plain JavaScript, because it runs first. */
const { existsSync, readFileSync, realpathSync } = require("node:fs");
const { createRequire } = require("node:module");
const { join } = require("node:path");

/** @typedef {{ version?: string; optional?: boolean; optionalDependencies?: Record<string, string> }} Package */

/** @param {string} name @param {string} from a folder @returns {string | undefined} the package that Node would load */
function findPackage(name, from) {
  const above = createRequire(join(from, "package.json")).resolve.paths(name);
  return above.map((folder) => join(folder, name)).find((folder) => existsSync(folder));
}

/**
 * A package with native code has an optional dependency for each system, such as @esbuild/darwin-arm64. npm installs
 * only its own system's, but Windows, WSL and a dev container may share one folder.
 *
 * @param {Package} manifest @param {(name: string) => boolean} isInstalled @returns {boolean}
 */
function lacksNativeCode({ optionalDependencies = {} }, isInstalled) {
  const own = Object.keys(optionalDependencies).filter((name) => name.includes(`${process.platform}-${process.arch}`));
  return own.length > 0 && !own.some(isInstalled);
}

/**
 * Whether the tester's packages were installed on another system. Only esbuild can show it.
 *
 * @param {string} tester its folder @returns {boolean}
 */
function isForAnotherSystem(tester) {
  const esbuild = findPackage("esbuild", tester);
  if (esbuild === undefined || !existsSync(join(esbuild, "package.json"))) return false;
  const manifest = JSON.parse(readFileSync(join(esbuild, "package.json"), "utf8"));
  return lacksNativeCode(manifest, (name) => findPackage(name, realpathSync(esbuild)) !== undefined);
}

/**
 * @param {string} lockFile
 * @returns {Record<string, Package> | undefined} undefined if the file isn't JSON,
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
 * Whether npm's record of node_modules has every package of the lock file that this system needs.
 *
 * @param {string} kit @returns {boolean}
 */
function hasAllPackages(kit) {
  const installed = packagesIn(join(kit, "node_modules", ".package-lock.json"));
  const locked = packagesIn(join(kit, "package-lock.json"));
  if (installed === undefined || locked === undefined) return false;
  const isInstalled = (name) => Object.keys(installed).some((path) => path.endsWith(`node_modules/${name}`));
  return Object.entries(locked).every(([path, entry]) => {
    if (path === "") return true;
    if (!(path in installed)) return entry.optional === true;
    return installed[path].version === entry.version && !lacksNativeCode(entry, isInstalled);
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
  const { spawnSync } = require("node:child_process");
  // On Windows, npm is a script that needs a shell.
  const spawnOptions = { cwd, shell: true, stdio: ["ignore", "ignore", "inherit"] };
  // npm's cache is much faster. If it is stale, the second attempt asks the registry.
  const attempts = ["--prefer-offline --loglevel=silent", `--loglevel=${isQuiet ? "silent" : "error"}`];
  const commandLine = `npm ${command} --include=dev --include=optional --ignore-scripts --no-audit --no-fund`;
  return attempts.some((options) => spawnSync(`${commandLine} ${options}`, spawnOptions).status === 0);
}

/** @param {string} kit @returns {boolean} false if npm failed, in which case it has printed the reason */
function installPackages(kit) {
  process.stderr.write("Installing the packages with npm ci ...\n");
  return npm(kit, "ci");
}

module.exports = { findPackage, hasAllPackages, installPackages, isForAnotherSystem, npm };
