/** Derives jest configurations for subsets of the kit's suites. */
const { join } = require("node:path");
const kit = require("../../jest.config.json");

/**
 * Returns the kit's configuration, limited to some suites.
 * @param {string[]} globs paths without `.test.ts`; a leading `!` excludes suites, and a later glob overrides an earlier one
 * @returns {object}
 */
module.exports = function select(globs) {
  // jest doesn't expand <rootDir> after a `!`.
  const testMatch = globs.map((glob) =>
    glob.startsWith("!") ? `!**/${glob.slice(1)}.test.ts` : `<rootDir>/${glob}.test.ts`,
  );
  return { ...kit, rootDir: join(__dirname, "..", "..", ".."), testMatch };
};
