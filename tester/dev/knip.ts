/** Configures knip, which `make lint` uses to find dead code: unreachable files, unused exports and unused packages. */
import { OUTPUTS } from "../base/outputs";

export default {
  entry: [
    ...Object.values(OUTPUTS).map(({ entry }) => entry),
    "tester/build/{build,serve-site}.ts",
    "tester/dev/before-suites.ts",
    "solutions-private/tools/judge/plugin.ts",
    "tester/released/{programs/*,write-samples.fixture}.ts",
    // without-node.ts substitutes these for Node's modules.
    "tester/playground/node-shims/*.ts",
    // The build finds these by their folders.
    "labs/*/{lab.ts,{scenarios,hidden,laws}/*.ts}",
    "{labs,tester,solutions-private}/**/*.test.ts",
  ],
  // Exclude files that the kit reads only as text: submissions, and the types that they are checked against.
  project: [
    "{labs,tester,solutions-private}/**/*.ts",
    "!**/{raft,server,client,replica}.ts",
    "!solutions-private/programs/{frames,hostile,versioned}/*/**",
    "!solutions-private/*/reference/**",
    "!tester/submission/type-check/required-classes.ts",
  ],
  include: ["files", "dependencies", "exports", "types"],
  // cli.ts loads each command lazily with `require`, so their exports look unused.
  ignoreIssues: { "tester/cli/**/*.ts": ["exports"] },
  // knip can't see these uses: scripts name the first two, site-parts.ts bundles the third, and `loadEsm` loads the
  // rest.
  ignoreDependencies: ["typescript-native", "jest-junit", "esbuild-wasm", "@actions/workflow-parser"],
};
