/**
 * The instructor can discard a student's attempt with `--match NAME=`, which assigns it to nobody, so that an earlier
 * attempt counts. This finds those attempts.
 */
import { withoutArchiveEnding } from "../../submission/file-name";
import { isLooseDocument } from "./attempts";
import type { DownloadEntry } from "./download";

/**
 * Returns the names that a --match can use for just this entry or its attempt, rather than for all of its owner's work.
 */
export function namesOfAttempt({ name, attempt, alias, owner }: DownloadEntry): string[] {
  return [name, withoutArchiveEnding(name), attempt ?? alias ?? name].filter((each) => each !== owner);
}

/**
 * Returns the entries to discard. An entry without an earlier attempt to replace it stays, as a submission that counts
 * for nobody.
 *
 * @param entries those of one student or team
 */
export function findDiscarded(
  entries: readonly DownloadEntry[],
  isForNobody: (name: string) => boolean,
): DownloadEntry[] {
  const named = entries.filter((entry) => namesOfAttempt(entry).some(isForNobody));
  const others = entries.filter((entry) => !named.includes(entry) && !isLooseDocument(entry));
  // An unknown order is NaN, and `!(a > b)` then treats the other attempt as possibly earlier.
  return named.filter(({ order }) => others.some((other) => !(other.order > order)));
}
