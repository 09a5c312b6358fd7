/** Remembers the failure that the student saw last, so that the commands about a failure need no token. */
import { join, relative, resolve } from "node:path";
import { BUILT } from "../../../base/outputs";
import { projectRoot } from "../../../base/kit-root";
import { tryReadJson } from "../../../base/read-text";
import { UsageError } from "../../../base/usage-error";
import { writeIfPossible } from "../../../base/whole-file";
import { parseToken } from "../../../course/token";
import { DEFAULT_IMPL } from "../../../report/run-commands";
import { orSavedCounterexample } from "../../older-token";
import type { SubmissionOptions } from "../../submission";

/** The options of a command whose default submission is that of the last failure. */
export type FailureCommandOptions = Omit<SubmissionOptions, "impl"> & { impl?: string | undefined };

interface ShownFailure {
  token: string;
  impl: string;
}

const FILE = `${BUILT}/cache/last-shown.json`;

/**
 * Saves the failure that was just shown. It ignores write errors, and skips a live run, whose token is the path of a
 * recording.
 */
export function saveLastShown({ token, impl }: ShownFailure, project = projectRoot()): void {
  if (parseToken(token) === undefined) return;
  writeIfPossible(join(project, FILE), JSON.stringify({ token, impl: resolve(impl) }));
}

/**
 * Returns the last failure shown. Its folder's path is relative if it is inside the working directory.
 *
 * @throws UsageError if no failure is remembered
 */
export function loadLastShown(project = projectRoot()): ShownFailure {
  const saved = tryReadJson(project, FILE);
  const { token, impl } = (saved ?? {}) as Partial<ShownFailure>;
  if (typeof token !== "string" || typeof impl !== "string")
    throw new UsageError("There is no recent failure. Run the tests first, or add the token of a failure.");
  const relativePath = relative(process.cwd(), impl).replaceAll("\\", "/") || ".";
  return { token, impl: relativePath.startsWith("..") ? impl : relativePath };
}

/**
 * Without a token, returns the last failure shown, and by default its folder. Make passes an empty token if it has
 * none.
 */
export function chooseFailure(
  token: string | undefined,
  impl: string | undefined,
  project = projectRoot(),
): ShownFailure {
  const failure = token ? { token, impl: DEFAULT_IMPL } : loadLastShown(project);
  const folder = impl ?? failure.impl;
  return { token: orSavedCounterexample(failure.token, folder), impl: folder };
}
