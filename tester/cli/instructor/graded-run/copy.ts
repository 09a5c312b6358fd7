/**
 * For `--grades DIR NAME`: finds the grader's saved copy of a submission, and checks it against the hash in its grade,
 * so that a replay uses exactly the files that were graded.
 */
import { basename, dirname, join, resolve } from "node:path";
import { listFolder } from "../../../base/disk";
import { findNearestName, UsageError } from "../../../base/usage-error";
import { isLab } from "../../../course/registry";
import { collectForLabs } from "../../../grade/candidate/for-labs";
import { hashOf, shortHash } from "../../../grade/candidate/submission";
import { whyOpen, type Grade } from "../../../grade/result";
import { describeMismatch } from "../../../submission/compiler/checksum";
import { showName } from "../../../submission/file-name";
import { findSubmissionFolder } from "../../../grade/candidate/find-folder";

interface Copy {
  impl: string;
  /** Says how the folder's own copy differs from the graded files, if it does. */
  warning?: string;
}

/**
 * Lists the folders that may hold a copy. A backup in `earlier/` holds only the submissions that the next grading
 * changed, and an unfinished grading leaves all of them in `submissions.before`.
 */
function listCopyFolders(folder: string): string[] {
  const root = basename(dirname(resolve(folder))) === "earlier" ? join(folder, "..", "..") : folder;
  const backups = listFolder(join(root, "earlier")).map((number) => join(root, "earlier", number));
  return [...[folder, root, ...backups].map((each) => join(each, "submissions")), join(root, "submissions.before")];
}

/**
 * Whether the files in `copy` have the hash that the grade recorded. It first hashes the whole folder, because an older
 * kit may have selected other files than this one would. If that fails, it hashes only the files that the grader would
 * select, which ignores leftovers such as an editor's backups.
 */
function isIntact(copy: string, { submissionHash, labs }: Grade): boolean {
  if (describeMismatch(copy, submissionHash) === undefined) return true;
  const parts = labs.map(({ lab }) => lab).filter(isLab);
  return hashOf(collectForLabs(copy, parts).files) === submissionHash;
}

/** Returns an intact copy if there is one, or else the changed one. @throws UsageError if there is neither */
export function findGradedCopy(folder: string, grade: Grade): Copy {
  if (grade.isAbsent) throw new UsageError("This student submitted nothing, so there are no graded files.");
  const pendingReason = whyOpen(grade);
  // The submission awaits a decision by the instructor, and the hash of an empty list shows that no files were taken
  // from it.
  if (pendingReason !== undefined && grade.submissionHash === hashOf([]))
    throw new UsageError(
      `${showName(grade.submission)} has no grade yet, so there are no graded files. ${pendingReason}`,
    );
  const copies = listCopyFolders(folder).map((store) => findSubmissionFolder(store, grade.submission));
  const [currentCopy] = copies;
  const intact = copies.find((copy) => copy !== undefined && isIntact(copy, grade));
  const changed = `The files in ${currentCopy} have changed since they were graded`;
  if (intact !== undefined && (currentCopy === undefined || currentCopy === intact)) return { impl: intact };
  if (intact !== undefined) return { impl: intact, warning: `${changed}. Using the graded files in ${intact}.` };
  const remedy = `To restore the graded files (hash ${shortHash(grade.submissionHash)}), run the same grade command on the original submission.`;
  if (currentCopy !== undefined)
    return { impl: currentCopy, warning: `${changed}, so this is not the graded run. ${remedy}` };
  throw new UsageError(`The graded copy of ${showName(grade.submission)} is missing from ${folder}. ${remedy}`);
}

/** Returns the copy of a submission that has no grade to check it against. @throws UsageError */
export function findUngradedCopy(folder: string, name: string, graded: readonly Grade[]): Copy {
  const submissionsFolder = join(folder, "submissions");
  const impl = findSubmissionFolder(submissionsFolder, name);
  const warning = `${folder} has no readable grade for ${showName(name)}, so this may not be a graded run. Run the grade command again, or name the folder that has the grade.`;
  if (impl !== undefined) return { impl, warning };
  const names = [...graded.map(({ submission }) => submission), ...listFolder(submissionsFolder)];
  if (names.length === 0)
    throw new UsageError(`${folder} has no submissions. --grades takes the output folder of raftlab grade.`);
  throw new UsageError(
    `${submissionsFolder} has no submission named ${showName(name)}. Did you mean ${findNearestName(name, names)}?`,
  );
}
