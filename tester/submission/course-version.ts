/** Compares a compiler with the one that the course has recorded. A run depends on the compiler's version. */
import type { Language } from "./language";

/**
 * Returns a message if the versions differ. A course that records no version accepts any.
 *
 * @param actual the compiler's own name for its version
 * @param holder the subject of the message
 * @param advice what to do, if not to install the course's version
 * @throws UsageError if the course's record is invalid
 */
export function describeVersionMismatch(
  language: Language,
  actual: string,
  holder = "This machine",
  advice?: string,
): string | undefined {
  const { name, versionFile } = language;
  const recorded = language.recordedVersion();
  const found = /\d[\w.]*/.exec(actual)?.[0] ?? actual;
  if (recorded === undefined || recorded === found) return undefined;
  return `${holder} has ${name} ${found}, but the course uses ${name} ${recorded} (${versionFile}). Runs may differ between the two. ${advice ?? `Install ${name} ${recorded}, and put it first on your PATH.`}`;
}
