/**
 * Reads the version of Go that a course has recorded. GitHub's action setup-go reads the same file.
 *
 * The version is in `.go-version` and not in the settings, because workflows and Dockerfiles need it before the kit is
 * built. If another version is installed, the kit only reports that, because the verdicts are still valid.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../base/kit-root";
import { UsageError } from "../base/usage-error";
import { MINOR_MIN } from "./constraints";

export const VERSION_FILE = ".go-version";

/**
 * Returns a version such as `1.26.3`, or undefined if the folder records none. @throws UsageError if the file is
 * invalid
 */
export function recordedVersion(root = projectRoot()): string | undefined {
  const file = join(root, VERSION_FILE);
  if (!existsSync(file)) return undefined;
  const version = readFileSync(file, "utf8").trim().replace(/^go/, "");
  if (Number(/^1\.(\d+)\.\d+$/.exec(version)?.[1]) >= MINOR_MIN) return version;
  throw new UsageError(
    `${file} must name one release of Go with all three numbers, such as 1.${MINOR_MIN}.0. Older ones don't work.`,
  );
}
