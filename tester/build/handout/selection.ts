/**
 * Lists the kit's files that are copied into a handout (the students' repository), and those whose paths must be
 * adjusted there.
 */
import { HANDOUT_PACKAGE } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";

/**
 * Files that are copied unchanged. The labs and the starter aren't listed, because they depend on the
 * release.
 */
export const COPIED_FILES = [
  "LICENSE",
  ".gitattributes",
  ".gitignore",
  ".npmrc",
  ".nvmrc",
  ".vscode/extensions.json",
  ".vscode/launch.json",
  ".vscode/settings.json",
  "my-tests/scenarios.test.ts",
  "my-tests/tsconfig.starter.json",
] as const;

/** Configuration files that refer to the tester's files. */
export const FILES_WITH_TESTER_PATHS = [
  "labs/jest.config.json",
  "my-tests/jest.config.json",
  "my-tests/tsconfig.json",
  "starter/tsconfig.json",
] as const;

/** The files that mention the path of the built command. */
export const FILES_WITH_CLI_PATH = [".vscode/launch.json", "docs/students/debugging.md"] as const;

export const DESCRIPTION = "Labs on replication, with a tester that runs your code in virtual time";

/** npm's link to the tester, for `npx raftlab`. Nothing else uses it, because it may be a copy, or an older tester. */
export const INSTALLED = "node_modules/raftlab";

/** Makes the paths in a configuration file point to the installed tester. */
export function withInstalledPaths(text: string): string {
  return text
    .replaceAll(`"<rootDir>/${BUILT}/`, `"<rootDir>/${HANDOUT_PACKAGE}/${BUILT}/`)
    .replaceAll('"../tester/', `"../${HANDOUT_PACKAGE}/tester/`);
}
