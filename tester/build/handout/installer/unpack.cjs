/**
 * Unpacks the tester's tarball, which comes with a student's handout, into this folder, unless that tester is here
 * already.
 *
 * npm links to this folder, and doesn't install the tarball itself. So the tarball's checksum is in no lock file, and
 * npm's cache can't supply an older tester. Every command, jest and npm's hooks run this first.
 */
const { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } = require("node:fs");
const { dirname, join } = require("node:path");
const { rename } = require("./rename.cjs");

/** Lists the unpacked files, and identifies their tarball by its trailer. */
const RECORD = join(__dirname, "unpacked.json");

/** git delivers this file, because it must run before anything is unpacked. */
const LAUNCHER = "tester/build/raftlab.cjs";

/** It has a version, unlike an archive of her own such as raftlab-2a.tgz. files.cjs has the same rule. */
const TARBALL = /^raftlab-\d+\.\d+\.\d+.*\.tgz$/;

/** A gzip file ends with the checksum and the size of its contents. */
const TRAILER_BYTES = 8;

/**
 * Searches upward, because pnpm and yarn copy this folder into node_modules. Of several downloads, the latest counts.
 *
 * @param {string} folder @returns {string | undefined}
 */
function findTarball(folder) {
  const names = readdirSync(folder).filter((name) => TARBALL.test(name));
  const [latest] = names.map((name) => join(folder, name)).sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  if (latest !== undefined) return latest;
  return dirname(folder) === folder || existsSync(join(folder, "labs")) ? undefined : findTarball(dirname(folder));
}

/** @returns {{ trailer?: string; files: string[] }} */
function readRecord() {
  try {
    return JSON.parse(readFileSync(RECORD, "utf8"));
  } catch {
    return { files: [] };
  }
}

/** @param {Buffer} tarball @returns {{ path: string; data: Uint8Array }[]} */
function extractFiles(tarball) {
  const entries = require("nanotar").parseTar(require("node:zlib").gunzipSync(tarball));
  const files = entries.map(({ name, data = new Uint8Array() }) => ({ path: name.replace(/^package\//, ""), data }));
  return files.filter(({ path }) => path !== LAUNCHER);
}

/**
 * git tracks this folder's package.json, and Node starts none of these scripts if that is cut short.
 *
 * @param {string} file @param {Uint8Array} data
 */
function writeWhole(file, data) {
  const draft = join(__dirname, `unpacking-${process.pid}`);
  mkdirSync(dirname(file), { recursive: true });
  try {
    writeFileSync(draft, data);
    rename(draft, file);
  } finally {
    rmSync(draft, { force: true });
  }
}

/** @returns {boolean} false if there is no tarball, in which case that has been printed */
function unpack() {
  const path = findTarball(__dirname);
  if (path === undefined) {
    console.error("raftlab: The tester's file, raftlab-VERSION.tgz, is missing. Get it from your course's handout.");
    return false;
  }
  const tarball = readFileSync(path);
  const trailer = tarball.subarray(-TRAILER_BYTES).toString("hex");
  const before = readRecord();
  if (before.trailer === trailer && existsSync(join(__dirname, ".raftlab"))) return true;
  const files = extractFiles(tarball);
  const paths = files.map((file) => file.path);
  for (const old of before.files) if (!paths.includes(old)) rmSync(join(__dirname, old), { force: true });
  rmSync(RECORD, { force: true });
  for (const file of files) writeWhole(join(__dirname, file.path), file.data);
  // The record comes last, so that an interrupted run is repeated.
  writeFileSync(RECORD, JSON.stringify({ trailer, files: paths }));
  return true;
}

module.exports = unpack;
if (require.main === module) process.exitCode = unpack() ? 0 : 1;
