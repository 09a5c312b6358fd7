/** Merges the student's and the course's changes to one file. */
const { writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { isDeepStrictEqual } = require("node:util");
const { MANIFEST } = require("./files.cjs");
const { gitBytes, inScratchFolder } = require("./git.cjs");

/** @typedef {[ours: Buffer, base: Buffer | undefined, theirs: Buffer]} Sides */

/** @param {unknown} value @returns {value is Record<string, unknown>} */
function isRecord(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/**
 * A three-way merge of JSON values, key by key. Where both sides have changed a value, the student's stays.
 *
 * @param {unknown} ours @param {unknown} base @param {unknown} theirs @returns {unknown}
 */
function mergeJson(ours, base, theirs) {
  if (isDeepStrictEqual(ours, base)) return theirs;
  if (!isRecord(ours) || !isRecord(theirs)) return ours;
  const keys = Object.keys({ ...theirs, ...ours });
  return Object.fromEntries(keys.map((key) => [key, mergeJson(ours[key], base?.[key], theirs[key])]));
}

/** @param {Sides} sides @returns {Buffer | undefined} undefined if one isn't JSON */
function mergeManifest(sides) {
  try {
    const merged = mergeJson(...sides.map((bytes) => bytes && JSON.parse(bytes.toString())));
    return Buffer.from(`${JSON.stringify(merged, undefined, 2)}\n`);
  } catch {
    return undefined;
  }
}

/** @param {Sides} sides @returns {Buffer | undefined} */
function mergeLines(sides) {
  if (sides.includes(undefined)) return undefined;
  return inScratchFolder((folder) => {
    const files = sides.map((_, i) => join(folder, String(i)));
    for (const [i, file] of files.entries()) writeFileSync(file, sides[i]);
    return gitBytes("merge-file", "--stdout", ...files);
  });
}

/** @param {string} path @param {Sides} sides @returns {Buffer | undefined} undefined if the changes overlap */
function mergeFile(path, sides) {
  return (path === MANIFEST && mergeManifest(sides)) || mergeLines(sides);
}

module.exports = { mergeFile };
