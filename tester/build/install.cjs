/**
 * Installs a checkout's packages in two steps. `node install.cjs first` installs those that the labs and the demo need,
 * and `rest` installs all that are missing. This file is plain JavaScript because it runs before any package is
 * installed. Every version and checksum comes from package-lock.json.
 */
const { spawnSync } = require("node:child_process");
const { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { lockFor, only } = require("./lock-part.cjs");

const KIT = join(__dirname, "..", "..");

/** Marks an installation that has only had the first step. The Makefile checks for it too. */
const FIRST_MARK = join(KIT, "node_modules", ".raftlab-first");

/**
 * Dependencies that the labs and the demo don't load. Optional and development packages are deferred too, except for
 * TOOLS.
 */
const LATER = /^(@types\/.*|node-xlsx)$/;
const TOOLS = ["jest", "ts-jest", "ts-node", "@types/jest"];

/**
 * Dependencies of jest and ts-jest that plain tests never load, about a third of all packages: Babel, the coverage
 * tools, ts-jest's configuration generator, and the schemas of jest's configuration.
 */
const LEFT_OUT =
  /^(@babel\/(core|generator|types|plugin-.*)|babel-.*|istanbul-.*|v8-to-istanbul|handlebars|@sinclair\/typebox)$/;

/** @param {string} path relative to the kit */
function read(path) {
  return JSON.parse(readFileSync(join(KIT, path), "utf8"));
}

/** Returns the part of a lock file that the first step installs. Its entry `""` is the manifest. */
function firstLock(lock) {
  const { dependencies, devDependencies } = lock.packages[""];
  const top = {
    dependencies: {
      ...only(dependencies, (name) => !LATER.test(name)),
      ...only(devDependencies, (name) => TOOLS.includes(name)),
    },
  };
  return { requires: true, ...lockFor(top, lock, LEFT_OUT) };
}

/** Runs npm from its cache first, which is much faster. If the cache is stale, retries with the registry. */
function npm(verb, cwd) {
  const command = `npm ${verb} --include=dev --ignore-scripts --no-audit --no-fund`;
  // On Windows, npm is a script that needs a shell.
  const how = { cwd, shell: true, stdio: ["ignore", "ignore", "inherit"] };
  const tries = ["--prefer-offline --loglevel=silent", "--loglevel=error"];
  return tries.some((options) => spawnSync(`${command} ${options}`, how).status === 0);
}

/** Installs in a temporary folder, because npm rejects a lock file that doesn't match the package.json next to it. */
function installFirst() {
  process.stderr.write("Installing the packages that the labs need ...\n");
  const lock = firstLock(read("package-lock.json"));
  const folder = join(KIT, ".raftlab", "install");
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, "package.json"),
    JSON.stringify({ ...lock.packages[""], overrides: read("package.json").overrides }),
  );
  writeFileSync(join(folder, "package-lock.json"), JSON.stringify(lock));
  if (existsSync(join(KIT, ".npmrc"))) copyFileSync(join(KIT, ".npmrc"), join(folder, ".npmrc"));
  if (!npm("ci", folder)) return false;
  // Delete npm's record of the smaller lock file, or a later `npm install` would miss the omitted packages.
  rmSync(join(folder, "node_modules", ".package-lock.json"), { force: true });
  writeFileSync(join(folder, "node_modules", ".raftlab-first"), "");
  rmSync(join(KIT, "node_modules"), { recursive: true, force: true });
  renameSync(join(folder, "node_modules"), join(KIT, "node_modules"));
  rmSync(folder, { recursive: true });
  return true;
}

/** Whether npm's record of node_modules has every package of a lock file. An optional one may be for another system. */
function hasAll(record, lock) {
  return Object.entries(lock.packages).every(([path, { version, optional }]) => {
    const found = record.packages[path];
    return path === "" || (found === undefined ? optional : found.version === version);
  });
}

function installRest() {
  const record = "node_modules/.package-lock.json";
  const isPartial = existsSync(FIRST_MARK);
  if (!isPartial && existsSync(join(KIT, record)) && hasAll(read(record), read("package-lock.json"))) return true;
  process.stderr.write(`Installing the ${isPartial ? "other " : ""}packages in package-lock.json ...\n`);
  // `npm ci` would first delete the packages of the first step, leaving none if the network is down.
  if (!npm(isPartial ? "install --no-save" : "ci", KIT)) return false;
  rmSync(FIRST_MARK, { force: true });
  return true;
}

module.exports = { firstLock, hasAll };

if (require.main === module && !(process.argv[2] === "first" ? installFirst() : installRest())) process.exitCode = 1;
