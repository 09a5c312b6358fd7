/**
 * Tells whether a checkout's build is stale. It is plain JavaScript, because it runs before the build.
 *
 * It compares the sources' names, sizes and times. make's own rules would be no help on Windows, and hashing the
 * contents would slow down every command.
 */
const { createHash } = require("node:crypto");
const { existsSync, readdirSync, readFileSync, statSync, writeFileSync } = require("node:fs");
const { join, posix } = require("node:path");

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
  // The build saves copies of these three files for the npm package (installed/unpacked.ts).
  "package-lock.json",
  ".gitignore",
  ".npmrc",
  // npm rewrites this whenever it installs a package.
  "node_modules/.package-lock.json",
];

/** @param {string} kit @param {string} folder @returns {string[]} */
function listSources(kit, folder) {
  return readdirSync(`${kit}/${folder}`, { withFileTypes: true }).flatMap((item) => {
    const path = `${folder}/${item.name}`;
    if (item.isDirectory() || (item.isSymbolicLink() && statOf(kit, path)?.isDirectory()))
      return listSources(kit, path);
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
function listSettingsFiles(kit) {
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
  const paths = [...FILES, ...listSettingsFiles(kit), ...FOLDERS.flatMap((folder) => listSources(kit, folder))];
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

module.exports = { isStale, markBuilt, sourceState };
