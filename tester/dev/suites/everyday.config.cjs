/** The suites of `make test`: all quick ones, and one slow suite for each task in everyday.json. */
const tasks = require("./everyday.json");
const select = require("./select.cjs");

const slow = Object.values(tasks).map((suite) => `${suite}.slow`);

module.exports = select(["{tester,solutions-private}/**/*", "!*.slow", ...slow]);
