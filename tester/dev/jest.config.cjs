/**
 * The configuration of `npm run jest:kit`. These options are here, and not in the script, because jest misreads an
 * option that it gets twice, and because an option that takes a list would swallow the caller's file patterns.
 *
 * The script holds V8's options. The suites optimize late and collect garbage in one thread, because all cores are
 * busy. They don't collect WebAssembly code, because V8 can abort while it frees that code.
 */
const base = require("../../jest.config.cjs");

module.exports = {
  ...base,
  rootDir: "../..",
  // The students' projects are given as paths.
  projects: base.projects?.filter((project) => typeof project !== "string"),
  maxWorkers: "100%",
  testSequencer: "<rootDir>/tester/dev/sequencer.cjs",
  // This restarts a worker that has grown over many suites.
  workerIdleMemoryLimit: "400MB",
};
