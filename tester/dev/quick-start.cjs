/**
 * Starts the kit's command from V8's code cache in every process that a suite starts, as the launcher does. This halves
 * the cost of a short command, even one run by a script or taken from the docs. Copies of the kit still start without
 * the cache.
 */
const { existsSync, realpathSync } = require("node:fs");
const { join } = require("node:path");

const BUILT = join(__dirname, "..", "..", ".raftlab");
const program = process.argv[1] ?? "";

if (process.execArgv.length === 0 && existsSync(program) && realpathSync(program) === join(BUILT, "cli.js")) {
  // The cache's name depends on Node's options, so list the option that the suites pass. cached-start.js removes it
  // again.
  process.execArgv.push(`--require=${join(BUILT, "cached-start.js")}`);
  require("../../.raftlab/cached-start.js");
}
