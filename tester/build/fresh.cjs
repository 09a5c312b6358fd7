/**
 * The one check for a stale build, which make, npm's scripts and `npx raftlab` share. `node fresh.cjs OUTPUT...` builds
 * a checkout if a source has changed, and the named outputs in any case. It is plain JavaScript, because it runs before
 * the build.
 */
const { createHash } = require("node:crypto");
const { existsSync, readdirSync, readFileSync, statSync, writeFileSync } = require("node:fs");
const { join, posix } = require("node:path");

const KIT = join(__dirname, "..", "..");

/** Holds the state of the sources from which the kit was built. */
const STAMP = ".raftlab/built";

const FOLDERS = ["tester", "labs"];
/** The files that esbuild can bundle, and those of the Go runtime, which are part of the kit's hash. */
const SOURCE = /(?<!\.test|\.fixture)\.([cm]?[jt]s|css|json|txt|go|mod|s)$/;
const SETTINGS = "raftlab.config.ts";
/** Finds the relative paths in a file's imports and calls of `require`. */
const IMPORT = /(?<=\b(?:from|import|require)[\s(]*["'])\.\.?\/[^"']*/g;
/** The endings that an import may leave out. */
const ENDINGS = ["", ".ts", ".js", ".json", "/index.ts", "/index.js"];
const FILES = [
  "tsconfig.json",
  "package.json",
  // The build keeps copies of these three for a package (installed/unpacked.ts).
  "package-lock.json",
  ".gitignore",
  ".npmrc",
  // npm rewrites this whenever it installs a package.
  "node_modules/.package-lock.json",
];

/** @param {string} kit @param {string} folder @returns {string[]} */
function sourcesIn(kit, folder) {
  return readdirSync(`${kit}/${folder}`, { withFileTypes: true }).flatMap((item) => {
    const path = `${folder}/${item.name}`;
    if (item.isDirectory() || (item.isSymbolicLink() && statOf(kit, path)?.isDirectory())) return sourcesIn(kit, path);
    return SOURCE.test(item.name) ? [path] : [];
  });
}

/** @param {string} kit @param {string} path */
function statOf(kit, path) {
  return statSync(`${kit}/${path}`, { throwIfNoEntry: false });
}

/**
 * Returns the settings, and the files outside `FOLDERS` that they import, directly or indirectly.
 *
 * @param {string} kit @returns {string[]}
 */
function settingsIn(kit) {
  const found = new Set(statOf(kit, SETTINGS) ? [SETTINGS] : []);
  for (const file of found)
    for (const imported of readFileSync(`${kit}/${file}`, "utf8").match(IMPORT) ?? []) {
      // TypeScript lets an import of `x.js` mean `x.ts`.
      const stem = posix.join(posix.dirname(file), imported.replace(/\.js$/, ""));
      if (FOLDERS.includes(stem.split("/")[0])) continue;
      const paths = ENDINGS.map((ending) => stem + ending).filter((path) => existsSync(`${kit}/${path}`));
      for (const path of paths) if (statOf(kit, path)?.isFile()) found.add(path);
    }
  return [...found];
}

function sourceState(kit) {
  const paths = [...FILES, ...settingsIn(kit), ...FOLDERS.flatMap((folder) => sourcesIn(kit, folder))];
  const rows = paths.map((path) => {
    const found = statOf(kit, path);
    return `${path} ${found?.size} ${found?.mtimeMs}`;
  });
  return createHash("sha1").update(rows.join("\n")).digest("hex");
}

function markBuilt(kit, state) {
  writeFileSync(join(kit, STAMP), state);
}

function isStale(kit) {
  return !existsSync(join(kit, STAMP)) || readFileSync(join(kit, STAMP), "utf8") !== sourceState(kit);
}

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

module.exports = { installStep, isStale, markBuilt, refresh, sourceState };

if (require.main === module && !refresh(process.argv.slice(2))) process.exitCode = 1;
