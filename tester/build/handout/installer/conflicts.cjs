/**
 * Resolves the git conflicts that arise when a student merges a new release of the handout. It never overwrites what
 * the student wrote.
 */
const { createHash } = require("node:crypto");
const { existsSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { isDeepStrictEqual } = require("node:util");
const { git, gitBytes, gitPaths, HANDOUT, tryGit } = require("./git.cjs");
const { npm } = require("./packages.cjs");

const MANIFEST = "package.json";
const LOCK = "package-lock.json";

/** @returns {string[]} */
function listConflicts() {
  return gitPaths("diff", "--name-only", "--diff-filter=U");
}

/** @param {unknown} value @returns {value is Record<string, unknown>} */
function isRecord(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/**
 * A three-way merge of JSON values, key by key. Where both sides have changed a value, the student's stays.
 *
 * @param {unknown} base @param {unknown} ours @param {unknown} theirs @returns {unknown}
 */
function mergeJson(base, ours, theirs) {
  if (isDeepStrictEqual(ours, base)) return theirs;
  if (!isRecord(ours) || !isRecord(theirs)) return ours;
  const keys = Object.keys({ ...theirs, ...ours });
  return Object.fromEntries(keys.map((key) => [key, mergeJson(base?.[key], ours[key], theirs[key])]));
}

/** @param {(Buffer | undefined)[]} versions the base, ours and theirs @returns {boolean} false if one isn't JSON */
function mergeManifest(versions) {
  try {
    const merged = mergeJson(...versions.map((bytes) => bytes && JSON.parse(bytes.toString())));
    writeFileSync(join(HANDOUT, MANIFEST), `${JSON.stringify(merged, undefined, 2)}\n`);
    return true;
  } catch {
    return false;
  }
}

/**
 * Whether the kit wrote this version of a file. Otherwise a person did, perhaps the student on another computer.
 *
 * @param {string} path @param {Buffer} bytes @returns {boolean}
 */
function isReleased(path, bytes) {
  const sums = tryGit("show", "MERGE_HEAD:SHA256SUMS") ?? "";
  return sums.split("\n").includes(`${createHash("sha256").update(bytes).digest("hex")}  ${path}`);
}

/** @param {string} path @param {Buffer} bytes @returns {string} the path of the new file */
function writeBeside(path, bytes) {
  const beside = `${path}.new`;
  if (existsSync(join(HANDOUT, beside))) return writeBeside(beside, bytes);
  writeFileSync(join(HANDOUT, beside), bytes);
  return beside;
}

/** @param {string} path @param {(text: string) => void} say @returns {boolean} whether the conflict is resolved */
function resolveConflict(path, say) {
  const versions = [1, 2, 3].map((stage) => gitBytes("show", `:${stage}:${path}`));
  const [, ours, theirs] = versions;
  // If one side has deleted the file, git has left the other side's in place.
  if (ours === undefined || theirs === undefined) return existsSync(join(HANDOUT, path));
  if (path === MANIFEST) return mergeManifest(versions);
  if (path !== LOCK && !isReleased(path, theirs)) return false;
  writeFileSync(join(HANDOUT, path), path === LOCK ? theirs : ours);
  if (path !== LOCK)
    say(
      `You and the course have both changed ${path}.\nYours stays, and the course's is ${writeBeside(path, theirs)}.`,
    );
  return true;
}

/** @param {(text: string) => void} say @returns {string[]} the files that only a person can merge */
function settleConflicts(say) {
  const settled = listConflicts().filter((path) => resolveConflict(path, say));
  // npm adds the student's own packages to the release's lock file. Without a network, the next install does that.
  if (settled.includes(LOCK)) npm(HANDOUT, "install --package-lock-only", { isQuiet: true });
  if (settled.length > 0) git("--literal-pathspecs", "add", "--force", "--", ...settled);
  return listConflicts();
}

module.exports = { listConflicts, settleConflicts };
