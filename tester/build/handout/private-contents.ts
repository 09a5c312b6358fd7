/** Checks that a folder which is about to be published holds nothing that students must not get. */
import { findPrivateFiles } from "../../base/private-files";
import { listFew } from "../../base/text/few";
import { UsageError } from "../../base/usage-error";

const NAMED_MAX = 5;

/** @throws UsageError if the folder has grades, submissions, a roster, a secret or a course */
export function checkNothingIsPrivate(folder: string): void {
  const names = listFew(findPrivateFiles(folder), NAMED_MAX);
  if (names !== "")
    throw new UsageError(
      `Nothing was written, because ${folder} is for students, and holds files that look private: ${names}. Move them out of it.`,
    );
}
