/**
 * The configuration of `npm run jest:kit`. These options are here, and not in the script, because jest misreads an
 * option that it gets twice, and because an option that takes a list would swallow the caller's file patterns.
 */
const base = require("../../jest.config.cjs");

module.exports = {
  ...base,
  rootDir: "../..",
  // The students' projects are given as paths.
  projects: base.projects?.filter((project) => typeof project !== "string"),
  maxWorkers: "100%",
  testSequencer: "<rootDir>/tester/dev/sequencer.cjs",
  workerIdleMemoryLimit: "400MB",
};
