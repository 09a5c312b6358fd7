/** Configures knip, which `make lint` uses to find dead code: unreachable files, unused exports and unused packages. */
import { OUTPUTS } from "../base/outputs";

export default {
  entry: [
    ...Object.values(OUTPUTS).map(({ entry }) => entry),
    "tester/build/{build,lab-scripts,serve-site}.ts",
    "tester/dev/{before-suites,suite-environment}.ts",
    // without-node.ts substitutes these for Node's modules.
    "tester/playground/node/*.ts",
    // The build finds these by their folders.
    "labs/*/{lab.ts,{scenarios,hidden,laws}/*.ts}",
    "{labs,tester,solutions-private}/**/*.test.ts",
  ],
  // Exclude files that are only read as text: submissions, and the files that test the realm's types.
  project: [
    "{labs,tester,solutions-private}/**/*.ts",
    "!**/{raft,server,client,replica}.ts",
    "!solutions-private/programs/{hostile,versioned}/*/**",
    "!solutions-private/*/reference/**",
    "!tester/submission/type-check/required-classes.ts",
  ],
  include: ["files", "dependencies", "exports", "types"],
  // cli.ts loads each command lazily with `require`, so their exports look unused.
  ignoreIssues: { "tester/cli/**/*.ts": ["exports"] },
  // The first two are run by name, site-parts.ts substitutes the third for esbuild, and tests load the others with `loadEsm`.
  ignoreDependencies: ["typescript-native", "jest-junit", "esbuild-wasm", "@actions/workflow-parser", "syllable"],
};
