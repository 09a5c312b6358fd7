/**
 * Orders the kit's own suites, and splits them for `--shard`, by the times in .ci/.
 *
 * jest's own `--shard` gives each shard the same number of suites, but a few suites take a hundred times as long as
 * most. The times are in the repository, not in a cache: shards that read different times would split the suites
 * differently, and some suites would run nowhere. A stale table only makes the shards uneven.
 */
const LabSequencer = require("../../.raftlab/sequencer.js").default;
const { IS_LONG, longestFirst, pathInKit, splitEvenly } = require("./suite-times.cjs");

/** @typedef {import("@jest/test-result").Test} Test */

/** @param {Test[]} tests @returns {Map<string, Test>} the suites by their paths in the table */
function byPath(tests) {
  return new Map(tests.map((test) => [pathInKit(test.path), test]));
}

module.exports = class KitSequencer extends LabSequencer {
  /** @param {Test[]} tests @param {import("@jest/test-sequencer").ShardOptions} options */
  shard(tests, { shardIndex, shardCount }) {
    const suites = byPath(tests);
    return splitEvenly([...suites.keys()], shardCount)[shardIndex - 1].map((path) => suites.get(path));
  }

  /**
   * jest starts with the suites that failed or took longest in its previous run. A fresh clone has no previous run, so
   * it uses the stored times. So does a long run, since the previous run was probably a short one.
   *
   * @param {Test[]} tests
   */
  async sort(tests) {
    const sorted = await super.sort(tests);
    if (!IS_LONG && sorted.some(({ duration }) => duration !== undefined)) return sorted;
    const suites = byPath(tests);
    return longestFirst([...suites.keys()]).map((path) => suites.get(path));
  }
};
