/** `node store-times.cjs RESULTS...` updates the stored times from files that `jest --json` wrote in this checkout. */
const { existsSync, readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { KIT, pathInKit, TIMES, TIMES_FILE } = require("./suite-times.cjs");

/** @param {string} file @returns {[path: string, seconds: number][]} */
function timesIn(file) {
  /** @type {import("@jest/test-result").FormattedTestResults} */
  const { testResults } = JSON.parse(readFileSync(file, "utf8"));
  // A suite that failed or was skipped may have ended early.
  return testResults
    .filter(({ status }) => status !== "failed" && status !== "skipped")
    .map(({ name, startTime, endTime }) => [pathInKit(name), Math.ceil((endTime - startTime) / 100) / 10]);
}

const times = new Map([...Object.entries(TIMES), ...process.argv.slice(2).flatMap(timesIn)]);
const paths = [...times.keys()].filter((path) => existsSync(join(KIT, path))).sort();
const table = Object.fromEntries(paths.map((path) => [path, times.get(path)]));
writeFileSync(TIMES_FILE, `${JSON.stringify(table, null, 2)}\n`);
