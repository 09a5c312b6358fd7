/** Checks a submission's files against the checksum that was computed when the grader copied them. */
import { describeMismatch, type ChecksumMismatch } from "../../submission/compiler/checksum";
import { MachineError } from "../../base/fault";

export { fileNamesUnder, checksumOf } from "../../submission/compiler/checksum";

/** @param why a clause that describes the change */
export function changedFilesFault(why: string): MachineError {
  return new MachineError(
    `The grader's own copy of the submission changed during grading (${why}). Run the same command again to copy and regrade it.`,
  );
}

/** Unwraps the result of a child or of `withVerifiedFiles`. @throws MachineError if the files have changed */
export function unwrapVerified<T extends object>(answer: T | ChecksumMismatch): T {
  if ("filesChanged" in answer) throw changedFilesFault(answer.filesChanged);
  return answer;
}

/** @throws MachineError if the folder's files don't match the checksum */
export function verifyChecksum(folder: string, checksum: string | undefined): void {
  const mismatch = describeMismatch(folder, checksum);
  if (mismatch !== undefined) throw changedFilesFault(mismatch);
}
