/** The table of build outputs: each one's entry point, its runtime, and the distributions that include it. */

/** The folder of build outputs, relative to the kit. */
export const BUILT = ".raftlab";

/** The folder of the students' website. */
export const SITE = `${BUILT}/site`;

/** The folder of the website files that are the same for every course. */
export const SITE_PARTS = `${BUILT}/site-parts`;

/** The folder of the stored analyses of the kit's own files. */
export const PRECOMPUTED = `${BUILT}/precomputed`;

/** The notes on a course's unused files, which every command in its kit prints. */
export const COURSE_NOTES = `${BUILT}/notes.json`;

/**
 * The runtime of a build output: Node, a server's realm, a submission's script, or a browser. `bundling.ts` has their
 * options.
 */
export type OutputRuntime = "node" | "realm" | "submission" | "page";

/**
 * A set of files that are built or shipped together: the instructor's repository (`kit`), the npm package that a
 * handout installs, the Gradescope bundle, or the website's shared files.
 */
export type Distribution = "kit" | "package" | "gradescope" | "site";

/** One build output. If no distribution includes it, it is built on demand. */
export interface BuildOutput {
  entry: string;
  /** `"build"` marks a data file that the build computes by running the entry point. */
  runner: OutputRuntime | "build";
  shippedIn: readonly Distribution[];
}

const EVERYWHERE = ["kit", "package", "gradescope"] as const;
const FOR_STUDENTS = ["kit", "package"] as const;
const FOR_GRADERS = ["kit", "gradescope"] as const;

const TABLE = {
  // Running tests, and checking a submission before it runs.
  "cli.js": { entry: "tester/cli.ts", runner: "node", shippedIn: EVERYWHERE },
  "start.js": { entry: "tester/build/installed/start.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "cached-start.js": { entry: "tester/base/platform/cached-start.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "sandboxed-start.js": { entry: "tester/base/platform/sandboxed-start.ts", runner: "node", shippedIn: FOR_GRADERS },
  "child.js": { entry: "tester/run/child/child.ts", runner: "node", shippedIn: EVERYWHERE },
  "watcher.js": { entry: "tester/run/child/watcher.ts", runner: "node", shippedIn: EVERYWHERE },
  "typecheck-child.js": {
    entry: "tester/submission/type-check/typecheck-child.ts",
    runner: "node",
    shippedIn: EVERYWHERE,
  },
  "compile-child.js": { entry: "tester/submission/compiler/compile-child.ts", runner: "node", shippedIn: EVERYWHERE },
  "live-child.js": { entry: "tester/live/node/child.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "inside.js": { entry: "tester/engine/runtime/inside/main.ts", runner: "realm", shippedIn: EVERYWHERE },
  "node-modules.js": {
    entry: "tester/engine/runtime/node-modules/main.ts",
    runner: "submission",
    shippedIn: EVERYWHERE,
  },
  "hashes.json": { entry: "tester/build/kit-hashes.ts", runner: "build", shippedIn: EVERYWHERE },
  // The licenses of the packages that are bundled into the other outputs.
  "THIRD-PARTY-LICENSES.txt": {
    entry: "tester/build/licenses.ts",
    runner: "build",
    shippedIn: ["kit", "package", "gradescope"],
  },
  // The labs' jest suites.
  "lab.js": { entry: "tester/cli/jest/lab.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "environment.js": { entry: "tester/cli/jest/environment.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "sequencer.js": { entry: "tester/cli/jest/sequencer.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "resolver.js": { entry: "tester/cli/jest/resolver.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "no-match-reporter.js": { entry: "tester/cli/own/no-match-reporter.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "api.js": { entry: "tester/api.ts", runner: "node", shippedIn: FOR_STUDENTS },
  // raftlab/testing, for the students' own jest tests.
  "testing.js": { entry: "tester/cli/own/testing-entry.ts", runner: "node", shippedIn: FOR_STUDENTS },
  // raftlab/kit for scripts, and the library that implements its `run`, `checkHistory` and `gradeClass`.
  "kit.js": { entry: "tester/cli/library/kit-entry.ts", runner: "node", shippedIn: ["kit"] },
  "library.js": { entry: "tester/cli/library/library.ts", runner: "node", shippedIn: ["kit"] },
  // Pages.
  "history-page.js": { entry: "tester/history/views/page/main.ts", runner: "page", shippedIn: FOR_STUDENTS },
  "history-page.css": { entry: "tester/history/views/page/page.css", runner: "page", shippedIn: FOR_STUDENTS },
  "timeline-page.js": { entry: "tester/report/timeline/page/main.ts", runner: "page", shippedIn: FOR_STUDENTS },
  "timeline-page.css": { entry: "tester/report/timeline/page/page.css", runner: "page", shippedIn: FOR_STUDENTS },
  "performance-page.css": { entry: "tester/report/performance/page.css", runner: "page", shippedIn: FOR_STUDENTS },
  "live-page.js": { entry: "tester/live/page/main.ts", runner: "page", shippedIn: FOR_STUDENTS },
  "live-page.css": { entry: "tester/live/page/page.css", runner: "page", shippedIn: FOR_STUDENTS },
  "class-page.js": { entry: "tester/grade/pages/page/main.ts", runner: "page", shippedIn: ["kit"] },
  "class-page.css": { entry: "tester/grade/pages/page/class.css", runner: "page", shippedIn: ["kit"] },
  "student-page.css": { entry: "tester/grade/pages/page/student.css", runner: "page", shippedIn: ["kit"] },
  "playground.js": { entry: "tester/playground/page/main.ts", runner: "page", shippedIn: ["site"] },
  "playground.css": { entry: "tester/playground/page/page.css", runner: "page", shippedIn: ["site"] },
  "handbook.js": { entry: "tester/playground/handbook/main.ts", runner: "page", shippedIn: ["site"] },
  "handbook.css": { entry: "tester/playground/handbook/page.css", runner: "page", shippedIn: ["site"] },
  "playground-worker.js": { entry: "tester/playground/worker.ts", runner: "page", shippedIn: [] },
  "playground-language.js": { entry: "tester/playground/language/worker.ts", runner: "page", shippedIn: ["site"] },
  // Commands for instructors and maintainers.
  "settings.js": { entry: "raftlab.config.ts", runner: "node", shippedIn: FOR_GRADERS },
  "instructors.js": { entry: "tester/cli/instructor/instructors.ts", runner: "node", shippedIn: FOR_GRADERS },
  "failure-worker.js": { entry: "tester/grade/execute/failure-worker.ts", runner: "node", shippedIn: FOR_GRADERS },
  "course-kit.js": { entry: "tester/build/installed/course-kit.ts", runner: "node", shippedIn: ["kit"] },
  "course-build.js": { entry: "tester/build/installed/course-build.ts", runner: "node", shippedIn: ["kit"] },
  "course-types.js": { entry: "tester/build/installed/course-types.ts", runner: "node", shippedIn: ["kit"] },
  "course-check.js": { entry: "tester/build/installed/course-check.ts", runner: "node", shippedIn: ["kit"] },
  "prepare-site.js": { entry: "tester/build/installed/prepare-site.ts", runner: "node", shippedIn: ["kit"] },
  "site.js": { entry: "tester/build/site.ts", runner: "node", shippedIn: [] },
  "transformer.js": { entry: "tester/build/transformer.ts", runner: "node", shippedIn: FOR_STUDENTS },
  "fuzz.js": { entry: "tester/dev/fuzz/main.ts", runner: "node", shippedIn: [] },
  "bank.js": { entry: "solutions-private/tools/bank/main.ts", runner: "node", shippedIn: [] },
  "hunt.js": { entry: "solutions-private/tools/hunt/main.ts", runner: "node", shippedIn: [] },
  "tools.js": { entry: "solutions-private/tools/main.ts", runner: "node", shippedIn: [] },
} as const satisfies Readonly<Record<string, BuildOutput>>;

export type OutputName = keyof typeof TABLE;

export const OUTPUTS: Readonly<Record<OutputName, BuildOutput>> = TABLE;

/**
 * The packages that stay in node_modules instead of being bundled, each with the distributions besides the kit that
 * need it.
 */
export const EXTERNALS: Readonly<Record<string, readonly Distribution[]>> = {
  "cli-progress": ["package", "gradescope"],
  esbuild: ["package", "gradescope"],
  typescript: ["package", "gradescope"],
  "jest-environment-node": [],
  "@jest/test-sequencer": [],
  "ts-jest": [],
  bullmq: [],
  "fs-native-extensions": [],
  "highlight.js": [],
  ioredis: [],
  "markdown-it": [],
  "node-xlsx": [],
  "playwright-core": [],
  prettier: [],
  "quickjs-wasi/quickjs.wasm": [],
};

export function outputsOf(place: Distribution): OutputName[] {
  return (Object.keys(OUTPUTS) as OutputName[]).filter((name) => OUTPUTS[name].shippedIn.includes(place));
}

/** Returns the outputs that a course's kit has. It neither runs jest nor builds another course. */
export function outputsOfCourse(): OutputName[] {
  return outputsOf("kit").filter(
    (name) => !/^tester\/(dev|cli\/(jest|own)|build\/installed)\//.test(OUTPUTS[name].entry),
  );
}

export function packagesFor(place: Distribution): string[] {
  return Object.keys(EXTERNALS).filter((name) => EXTERNALS[name].includes(place));
}

/** Returns the path of a build output, relative to the kit. */
export function builtPath(name: OutputName): string {
  return `${BUILT}/${name}`;
}
