/** What of the kit goes into a handout. Data for contents.ts; docs/internals/decisions/0013-what-a-handout-contains.md says why. */

/** Files and folders that are taken as they are, with all that is in them. The labs and the starter depend on the release. */
export const TAKEN = [
  "LICENSE",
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
 * Of tester/, a handout has what its built files are made from, as the table in tester/build says, and all that these
 * import. And besides: what builds them, what is read when a submission is checked, and the handout's own test.
 */
export const READ_LATER = [
  "labs/jest.config.json",
  "tester/build/build.ts",
  "tester/report/cluster-view/page/cluster-view.css",
  "tester/report/page.css",
  "tester/report/paper.css",
  "tester/realm/globals.d.ts",
  "tester/submission/type-check/required-classes.ts",
  "tester/jest.config.json",
  "tester/smoke.test.ts",
] as const;

/** What package.json says of itself. */
export const DESCRIPTION = "Labs for building Raft, with a tester that runs your code in virtual time";

/** Fields of package.json that are for those who change the kit. */
export const FIELDS_LEFT_OUT: readonly string[] = ["files", "devDependencies", "optionalDependencies", "jest-junit"];

/** Packages that no source of a handout imports: what runs its scripts, and the types that an editor needs. */
export const TOOLS = ["jest", "ts-jest", "ts-node", "typescript", "p-limit", "@types/jest", "@types/node"] as const;

/** Scripts of package.json that stay; all others are for those who change the kit. */
export const SCRIPTS =
  /^((pre)?lab|(pre)?explorer|watch|build:.*|jest:.*|(pretest|test|watch)-.*|replay|hint|live|submit-check)$/;

/** And those that a handout has in place of the kit's own. */
export const OWN_SCRIPTS = {
  build: "ts-node --transpile-only tester/build/build.ts handout",
  prepare: "npm run --silent build",
  types: "tsc --noEmit -p starter",
  precheck: "npm run --silent build",
  check: "npm run --silent types && npm run --silent jest:kit -- tester/smoke",
} as const;

/** The line of the Makefile that stands for the kit's own targets, and what a handout has in its place. */
export const KIT_TARGETS = "include tester/kit.mk\n";
export const OWN_TARGETS = `$(BUILT): $(INSTALLED)

.PHONY: check

check: build ## type-check starter/, and run the tester once
	@node $(BIN)/typescript/bin/tsc --noEmit -p starter
	@$(JEST) --config tester/jest.config.json --watchman=false tester/smoke
`;
