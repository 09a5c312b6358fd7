/** Lists what a handout gets from the kit. See docs/internals/design/build.md#what-a-handout-contains. */

/** Files and folders that are copied unchanged. The labs and the starter aren't listed, because they depend on the release. */
export const TAKEN = [
  "LICENSE",
  ".devcontainer",
  ".gitattributes",
  ".gitignore",
  ".npmrc",
  ".nvmrc",
  ".prettierrc",
  ".vscode",
  "my-tests/jest.config.json",
  "my-tests/scenarios.test.ts",
  "my-tests/tsconfig.json",
] as const;

/**
 * The files that a handout needs besides the entry points of its outputs (base/outputs.ts) and their imports: the build script,
 * the files that are read at run time, and the handout's own test.
 */
export const READ_LATER = [
  "labs/jest.config.json",
  "tester/build/build.ts",
  "tester/report/cluster-view/page/cluster-view.css",
  "tester/report/page.css",
  "tester/report/paper.css",
  "tester/realm/globals.d.ts",
  "tester/realm/node-modules.d.ts",
  "tester/submission/type-check/required-classes.ts",
  "tester/jest.config.json",
  "tester/smoke.test.ts",
] as const;

export const DESCRIPTION = "Labs for building Raft, with a tester that runs your code in virtual time";

/** Fields of package.json that only the kit's maintainers need. */
export const FIELDS_LEFT_OUT: readonly string[] = ["files", "devDependencies", "optionalDependencies", "jest-junit"];

/** Packages that a handout needs but doesn't import: the tools for its scripts, and the types for an editor. */
export const TOOLS = ["jest", "ts-jest", "ts-node", "typescript", "p-limit", "@types/jest", "@types/node"] as const;

/** Matches the scripts of package.json that a handout keeps. The others are for maintainers. */
export const SCRIPTS =
  /^((pre)?lab|(pre)?explorer|watch|build:.*|jest:.*|(pretest|test|watch)-.*|replay|fixed|hint|live|submit-check)$/;

export const OWN_SCRIPTS = {
  build: "ts-node --transpile-only tester/build/build.ts handout",
  prepare: "npm run --silent build",
  pretest: "npm run --silent build",
  test: "node .raftlab/cli.js test --part-by-part --variables",
  types: "tsc --noEmit -p starter",
  precheck: "npm run --silent build",
  check: "npm run --silent types && npm run --silent jest:kit -- tester/smoke",
} as const;

/** The Makefile line that includes the maintainers' targets. A handout replaces it with OWN_TARGETS. */
export const KIT_TARGETS = "include tester/kit.mk\n";
export const OWN_TARGETS = `$(BUILT): $(INSTALLED)

.PHONY: test check

test: build ## test the lab parts in order, until one fails
	@$(RAFTLAB) test --part-by-part --variables

check: build ## type-check starter/, and run the tester once
	@node $(BIN)/typescript/bin/tsc --noEmit -p starter
	@$(JEST) --config tester/jest.config.json --watchman=false tester/smoke
`;
