/**
 * Orders the kit's jest suites and splits them into shards, by their stored run times. It is plain JavaScript, because
 * jest loads it untransformed.
 */
const { join, relative } = require("node:path");

const KIT = join(__dirname, "..", "..");

/** A long run has its own table, because a suite that samples its cases takes longer there. */
const IS_LONG = process.env.LONG_TESTS === "1";
const TIMES_FILE = join(KIT, ".ci", IS_LONG ? "long-times.json" : "suite-times.json");

/** @type {Record<string, number | undefined>} each suite's seconds, by its path in the kit */
const TIMES = require(TIMES_FILE);

/** The time that is assumed for a new or moved suite. */
const UNKNOWN_SECONDS = IS_LONG ? 100 : 3;

/** @param {string} file @returns {string} its path in the kit, with forward slashes */
function pathInKit(file) {
  return relative(KIT, file).replaceAll("\\", "/");
}

/** @param {string} path @returns {number} */
function secondsOf(path) {
  return TIMES[path] ?? UNKNOWN_SECONDS;
}

/**
 * The path breaks a tie, so that every machine gets the same order.
 *
 * @param {string[]} paths @returns {string[]}
 */
function longestFirst(paths) {
  return paths.toSorted((a, b) => secondsOf(b) - secondsOf(a) || (a < b ? -1 : 1));
}

/**
 * Gives each suite, longest first, to the shard that has the least work so far. The first such shard wins a tie.
 *
 * @param {string[]} paths @param {number} count @returns {string[][]}
 */
function splitEvenly(paths, count) {
  const shards = Array.from({ length: count }, () => ({ seconds: 0, paths: /** @type {string[]} */ ([]) }));
  for (const path of longestFirst(paths)) {
    const lightest = shards.reduce((best, shard) => (shard.seconds < best.seconds ? shard : best));
    lightest.seconds += secondsOf(path);
    lightest.paths.push(path);
  }
  return shards.map((shard) => shard.paths);
}

module.exports = { IS_LONG, KIT, longestFirst, pathInKit, splitEvenly, TIMES, TIMES_FILE };
