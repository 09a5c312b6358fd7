/** jest's projects: the students' two, and four for the kit's own suites (see CONTRIBUTING.md). */
const { existsSync } = require("node:fs");
const { join } = require("node:path");

// jest looks for its transformer before the global setup can build it.
if (!existsSync(join(__dirname, ".raftlab", "transformer.js")))
  throw new Error("Run make build or npm ci before jest.");

/** Reading a global is slow in a suite's context, so jest passes these to each module as arguments. */
const HOT_GLOBALS = [
  "Array",
  "ArrayBuffer",
  "Error",
  "Map",
  "Math",
  "Number",
  "Object",
  "Promise",
  "Reflect",
  "Set",
  "String",
  "Symbol",
  "Uint8Array",
  "Uint32Array",
];

/** A pattern for the packages that are ESM only, with their dependencies, which the transformer turns into CommonJS. */
const ESM_PACKAGES = [
  "@babel/code-frame|@babel/helper-validator-identifier|js-tokens",
  "@exodus/bytes",
  "@noble/ciphers|@noble/hashes",
  "chokidar|readdirp",
  "commander",
  "fast-check",
  "p-limit|yocto-queue",
  "quickjs-wasi",
  "string-width|get-east-asian-width|strip-ansi|ansi-regex",
].join("|");

/**
 * @param {string} displayName
 * @param {string} names a glob for the suites' file names
 * @param {string[]} testPathIgnorePatterns
 * @returns {import("jest").Config}
 */
function project(displayName, names, testPathIgnorePatterns = []) {
  return {
    displayName,
    rootDir: __dirname,
    // Projects with the same id share jest's cache of transformed files. The sequencer merges their results.
    id: "raftlab-kit",
    testMatch: [`<rootDir>/tester/**/${names}`, `<rootDir>/solutions-private/**/${names}`],
    testPathIgnorePatterns,
    modulePathIgnorePatterns: ["<rootDir>/.raftlab/", "/solutions-private/programs/hostile/.*/package.json"],
    moduleNameMapper: { "^raftlab/kit$": "<rootDir>/tester/kit.ts" },
    globalSetup: "<rootDir>/tester/dev/before-suites.ts",
    setupFiles: ["<rootDir>/tester/load-course.ts", "<rootDir>/tester/cli/library/load-library.ts"],
    setupFilesAfterEnv: ["<rootDir>/tester/dev/before-each-suite.ts"],
    transform: { [`\\.ts$|(${ESM_PACKAGES}).+\\.js$`]: "<rootDir>/.raftlab/transformer.js" },
    transformIgnorePatterns: [`/node_modules/(?!(${ESM_PACKAGES})/)`],
    coveragePathIgnorePatterns: ["/node_modules/", "/\\.raftlab/", "\\.fixture\\.ts$"],
    sandboxInjectedGlobals: HOT_GLOBALS,
  };
}

/** @type {import("jest").Config} */
module.exports = {
  projects: [
    "<rootDir>/labs/jest.config.json",
    "<rootDir>/my-tests/jest.config.json",
    project("fast", "*.test.ts", ["\\.(e2e|slow|long)\\.test\\.ts$"]),
    project("e2e", "*.e2e.test.ts"),
    project("slow", "*.slow.test.ts"),
    // These take hours in all, so `npx jest FOLDER` leaves them out.
    ...(process.env.LONG_TESTS === "1" ? [project("long", "*.long.test.ts")] : []),
  ],
  globalSetup: "<rootDir>/tester/dev/build-first.cjs",
  // A lab's suite uses all cores by itself. `npm test` asks for more workers.
  maxWorkers: 1,
  testSequencer: "<rootDir>/.raftlab/sequencer.js",
  testTimeout: 60_000,
  transform: {},
  watchman: false,
  workerGracefulExitTimeout: 10_000,
};
