/**
 * A submission's time is when its graded files last changed. So a report that a student adds after the deadline, or
 * the same code that she hands in again, doesn't make her work late.
 */
import { isDocument, isTestFile } from "../../submission/file-name";
import { hashOf } from "../candidate/submission";
import type { Grade } from "../result";
import { listFiles, type Attempt } from "./attempts";

/** Returns the oldest attempt since which the graded files are the same. @param older newest first */
export function findFirstWithSameFiles(attempt: Attempt, older: readonly Attempt[]): Attempt {
  const { files } = attempt.contents;
  const differs = ({ order, contents }: Attempt): boolean => !(order > 0) || hashOf(contents.files) !== hashOf(files);
  const end = older.findIndex(differs);
  return (files.length > 0 && older.slice(0, end < 0 ? undefined : end).at(-1)) || attempt;
}

/**
 * Returns when an attempt's graded files last changed, or undefined if nothing says.
 *
 * @param last the submission's last grade. It may know of an attempt that the platform has overwritten since.
 */
export function timeOfFiles({ entries: [entry], contents }: Attempt, last: Grade | undefined): number | undefined {
  const { submittedAtMs = Infinity, changedAtMs, path } = entry;
  if (changedAtMs === undefined) return entry.submittedAtMs;
  const paths = changedAtMs.size === 0 ? [] : listFiles(path);
  const graded = contents.files.map(({ name }) => paths.filter((each) => `/${each}`.endsWith(`/${name}`)));
  // If a graded file came from an archive or was renamed, any file may be it that isn't plainly something else.
  const counted =
    graded.every(({ length }) => length > 0) && graded.length > 0
      ? graded.flat()
      : paths.filter((each) => !isDocument(each) && !isTestFile(each));
  const ownMs =
    counted.length === 0 ? submittedAtMs : Math.max(...counted.map((each) => changedAtMs.get(each) ?? submittedAtMs));
  const isGradedBefore = contents.files.length > 0 && last?.submissionHash === hashOf(contents.files);
  const timeMs = Math.min(ownMs, (isGradedBefore && last.uploadOrder) || Infinity);
  return Number.isFinite(timeMs) ? timeMs : undefined;
}
