/** The slow suites that `make test` leaves to `make test-all`. */
const tasks = require("./everyday.json");
const select = require("./select.cjs");

module.exports = select([
  "{tester,solutions-private}/**/*.slow",
  ...Object.values(tasks).map((suite) => `!${suite}.slow`),
]);
