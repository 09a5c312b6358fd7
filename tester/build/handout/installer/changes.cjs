/** Decides what an update does to each file, from three versions: the student's, the base and the course's. */
const { contentId, isTester, LOCK, readVersion, storeVersion } = require("./files.cjs");
const { mergeFile } = require("./merge-file.cjs");

/** @typedef {import("./files.cjs").Version} Version */

/** Her file stays, and the course's is saved next to it. */
const CONFLICT = Symbol("conflict");

/** The labs don't work without these files, so they come back if she has deleted them. */
const NEEDED = /^(labs|tester)\//;

class Comparison {
  /**
   * @param {import("./files.cjs").Files} mine @param {import("./base.cjs").Base} base
   * @param {import("./course.cjs").Course} course
   */
  constructor(mine, base, course) {
    this.mine = mine;
    this.base = base;
    this.theirs = course.files;
  }

  /** @param {string} path @returns {Version | undefined | typeof CONFLICT} undefined if the file shouldn't exist */
  decide(path) {
    const mine = this.mine.get(path);
    const theirs = this.theirs.get(path);
    if (mine === theirs || (isTester(path) && !this.base.isAhead)) return theirs;
    const base = this.base.versionOf(path);
    if (base === theirs) return this.needsRepair(path) ? theirs : mine;
    if (mine === undefined || mine === base || this.base.checksums.received.has(path, mine)) return theirs;
    if (theirs === undefined || contentId(mine) === contentId(theirs)) return mine;
    // npm adds her own packages to the course's lock file afterward.
    if (path === LOCK) return theirs;
    const merged = mergeFile(path, [mine, base, theirs].map(readVersion));
    return merged === undefined ? CONFLICT : storeVersion(merged, mine);
  }

  /** @param {string} path @returns {boolean} whether a needed file is missing, or is from another release */
  needsRepair(path) {
    const { received, released } = this.base.checksums;
    const mine = this.mine.get(path);
    const theirs = this.theirs.get(path);
    if (this.base.isAhead || contentId(mine) === contentId(theirs)) return false;
    if (mine === undefined) return NEEDED.test(path);
    if (!received.has(path, mine)) return false;
    return theirs === undefined ? !released.paths.has(path) : released.has(path, theirs);
  }
}

/**
 * @param {import("./files.cjs").Files} mine @param {import("./base.cjs").Base} base
 * @param {import("./course.cjs").Course} course
 * @returns {{ changes: Map<string, Version | undefined>; conflicts: string[] }} undefined deletes a file
 */
function listChanges(mine, base, course) {
  const comparison = new Comparison(mine, base, course);
  const paths = [...new Set([...mine.keys(), ...course.files.keys()])];
  const decisions = paths.map((path) => [path, comparison.decide(path)]);
  return {
    changes: new Map(decisions.filter(([path, version]) => version !== CONFLICT && version !== mine.get(path))),
    conflicts: decisions.filter(([, version]) => version === CONFLICT).map(([path]) => path),
  };
}

module.exports = { listChanges };
