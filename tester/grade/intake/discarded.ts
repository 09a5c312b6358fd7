/** Finds the attempts that the instructor has given to nobody, so that an earlier one counts. */
import { withoutArchiveEnding } from "../../submission/file-name";
import { isLooseDocument } from "./attempts";
import type { DownloadEntry } from "./download";

/** Returns the names by which a match can mean just this entry or its attempt, and not all of its owner's work. */
export function namesOfAttempt({ name, attempt, owner }: DownloadEntry): string[] {
  return [name, withoutArchiveEnding(name), attempt ?? name].filter((each) => each !== owner);
}

/**
 * Without an earlier attempt to take its place, an entry stays, as a submission that counts for nobody.
 *
 * @param entries those of one student or team
 */
export function discardedAmong(
  entries: readonly DownloadEntry[],
  isForNobody: (name: string) => boolean,
): DownloadEntry[] {
  const named = entries.filter((entry) => namesOfAttempt(entry).some(isForNobody));
  const others = entries.filter((entry) => !named.includes(entry) && !isLooseDocument(entry));
  return named.filter(({ order }) => others.some((other) => !(other.order > order)));
}
