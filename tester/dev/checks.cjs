/**
 * Runs the kit's own checks, for make and npm alike: `node checks.cjs TASK [JEST_ARGUMENT...]`. A suite's kind is the
 * end of its file's name, and nothing else decides which task runs it.
 */
const { spawn, spawnSync } = require("node:child_process");
const { once } = require("node:events");
const { join } = require("node:path");

const KIT = join(__dirname, "..", "..");

/** The pattern for the file names of each kind of suite. */
const KINDS = {
  fast: String.raw`(?<!\.(e2e|slow|long))\.test\.ts$`,
  e2e: String.raw`\.e2e\.test\.ts$`,
  slow: String.raw`\.slow\.test\.ts$`,
  long: String.raw`\.long\.test\.ts$`,
};

/**
 * Each task's kinds of suites, and whether it also checks types, lint and format.
 *
 * @type {Record<string, { kinds: string[]; checksSources?: true }>}
 */
const TASKS = {
  check: { kinds: ["fast"], checksSources: true },
  test: { kinds: ["fast", "e2e"], checksSources: true },
  "test-all": { kinds: ["fast", "e2e", "slow"], checksSources: true },
  fast: { kinds: ["fast"] },
  slow: { kinds: ["slow"] },
  long: { kinds: ["long"] },
};

/** Returns the options that make V8 faster for suites. */
function engineOptions() {
  return [
    // Delays the optimizing compiler, which is mostly wasted on test files and costs a fifth of the CPU time. Only Node
    // 20 has this option.
    ...(process.versions.node.startsWith("20.") ? ["--interrupt-budget=700000"] : []),
    // By default V8 collects garbage often and on several threads, and drops bytecode that the next suite needs again.
    // The young generation needs both options, because V8 lowers its minimum size to the maximum.
    "--min-semi-space-size=64",
    "--max-semi-space-size=64",
    "--initial-old-space-size=1024",
    "--single-threaded-gc",
    "--no-flush-bytecode",
    // Optimizes only the hottest functions of a Go module, as the child processes for runs do.
    "--wasm-tiering-budget=30000000",
  ];
}

/** Returns jest's options for a task. Its results go to .raftlab/TASK-results.json. @param {string} task */
function jestOptions(task) {
  const { kinds } = TASKS[task];
  const others = Object.keys(KINDS).filter((kind) => !kinds.includes(kind));
  return [
    "--config=tester/jest.config.json",
    `--testPathIgnorePatterns=${["/node_modules/", ...others.map((kind) => KINDS[kind])].join("|")}`,
    ...(process.env.CI ? ["--reporters=default", "--reporters=jest-junit"] : []),
    // Many of the slower suites wait for timeouts, so three workers keep two cores busy.
    `--maxWorkers=${kinds.every((kind) => kind === "fast") ? 2 : 3}`,
    "--testSequencer=./.raftlab/slow-first.js",
    "--workerGracefulExitTimeout=10000",
    "--watchman=false",
    "--json",
    `--outputFile=.raftlab/${task}-results.json`,
  ];
}

/** @returns {NodeJS.ProcessEnv} */
function environment() {
  // The tests only use loopback, and loading extra certificates would add 150 ms to every process that they start. Some
  // tests run make, which must not act as a sub-make of the one that started this.
  const { NODE_EXTRA_CA_CERTS: _, MAKEFLAGS: __, MAKELEVEL: ___, ...kept } = process.env;
  // esbuild and the type checker are Go programs, which by default collect garbage too often.
  return { GOGC: "400", ...kept };
}

/** Starts jest, and returns whether it passed. @param {string} task @param {string[]} more jest's arguments */
async function suitesPass(task, more) {
  const jest = [...engineOptions(), "node_modules/jest/bin/jest.js", ...jestOptions(task), ...more];
  const [status] = await once(
    spawn(process.execPath, jest, { cwd: KIT, env: environment(), stdio: "inherit" }),
    "exit",
  );
  return status === 0;
}

/** Checks types, lint and format, even if one of them fails. Returns whether all passed. */
function sourcesPass() {
  const tuned = `${process.env.NODE_OPTIONS ?? ""} --max-semi-space-size=64 --require=./tester/base/platform/tuned-v8.cjs`;
  const passes = (script, more) => {
    // On Windows, npm is a script that needs a shell.
    const how = { cwd: KIT, env: { ...environment(), ...more }, shell: true, stdio: "inherit" };
    return spawnSync(`npm run --silent ${script}`, how).status === 0;
  };
  return [passes("types"), passes("lint", { NODE_OPTIONS: tuned }), passes("format:check")].every(Boolean);
}

/** @param {string[]} words a task, and jest's arguments */
async function main([task, ...more]) {
  if (!(task in TASKS)) throw new Error(`The task must be one of ${Object.keys(TASKS).join(", ")}.`);
  // The linter uses only one core, so the suites run beside it.
  const suites = suitesPass(task, more);
  const sources = !TASKS[task].checksSources || sourcesPass();
  if (!(await suites) || !sources) process.exitCode = 1;
}

module.exports = { jestOptions };

if (require.main === module) void main(process.argv.slice(2));
