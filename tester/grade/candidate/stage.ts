/**
 * Stages submissions: copies the files that count into a folder of the grader's own, where the tests run them.
 */
import { writeFileSync } from "node:fs";
import { join, dirname } from "node:path";
import { removeAll } from "../../base/disk";
import { listFew } from "../../base/text/few";
import { describeMachineError, systemCode, withFile } from "../../base/machine-error";
import { makeFolder } from "../../base/make-folder";
import { readText } from "../../base/read-text";
import { protocolOf } from "../../protocols/protocols";
import { changedFilesFault, fileNamesUnder, verifyChecksum } from "../../run/gate/checksum";
import { withoutPastedMarker, type SubstituteReplica } from "../../submission/substitute-file";
import { languageOfFiles } from "../../submission/languages";
import { folderName } from "./folder-name";
import type { StagedSubmission } from "./staged-submission";
import { collectForLabs } from "./for-labs";
import { hashOf, objectionToSoleUpload, type SubmittedFile, type UploadPath } from "./submission";

/**
 * These errors abort the grading of the whole class. Otherwise incomplete copies would replace those already graded.
 */
const OUT_OF_SPACE_CODES = ["ENOSPC", "EDQUOT", "EFBIG"];

/** Empties `staging`, and copies each submission's graded files into its own folder there. */
export function stageSubmissions(
  submissions: readonly (Pick<StagedSubmission, "name" | "open" | "openKind"> & { path: UploadPath })[],
  staging: string,
  labs?: readonly string[],
  substitute?: SubstituteReplica,
): StagedSubmission[] {
  removeAll(staging);
  return submissions.map(({ name, path, open, openKind }) => {
    const staged = stageSubmission(name, path, join(staging, folderName(name)), labs, substitute, OUT_OF_SPACE_CODES);
    // The reason in `open` may name other students, so the student is told only what is wrong with the upload itself.
    const objection =
      (openKind === "unreadable" || openKind === "files") && objectionToSoleUpload(collectForLabs(path, labs));
    return { ...staged, open, openKind, objection: objection || undefined };
  });
}

const IGNORED_MAX = 50;

/**
 * Copies the files that these lab parts need from a folder or a zip into `impl`.
 *
 * @param substitute the course's own replica, which replaces the student's
 * @param fatalCodes the codes of the copy errors to throw. Any other system error becomes the submission's `fault`.
 */
export function stageSubmission(
  name: string,
  path: UploadPath,
  impl: string,
  labs?: readonly string[],
  substitute?: SubstituteReplica,
  fatalCodes: readonly string[] = [],
): StagedSubmission {
  const { files: own, ignored, notes, problem, fault, ownFolder, spareNote, ...found } = collectForLabs(path, labs);
  const { files, replicaNotes, keepsOwnReplica } = withSubstituteReplica(
    languageOfFiles(own)?.hasThreads ? own.map(withoutPastedMarker) : own,
    substitute,
  );
  const stagingError = tryStageFiles(files, impl, fatalCodes);
  const ignoredNotes = ignored.length === 0 ? [] : [`Ignored: ${listFew(ignored, IGNORED_MAX)}.`];
  const language = languageOfFiles(files);
  const replacementNotes = language === undefined ? [] : [language.replacedIn(files)];
  return {
    name,
    hash: hashOf(files),
    impl,
    folder: ownFolder,
    language: language?.id,
    protocol: found.protocol,
    notes: [
      ...notes,
      ...protocolNotes(found.protocol),
      ...replacementNotes,
      ...replicaNotes,
      ...ignoredNotes,
      ...(spareNote ? [spareNote] : []),
    ],
    keepsOwnReplica,
    problem,
    fault: fault ?? stagingError,
    isSplit: found.isSplit,
  };
}

function protocolNotes(protocol: string | undefined): string[] {
  const title = protocol === undefined ? undefined : protocolOf(protocol).title;
  return title === undefined ? [] : [`The service was tested on ${title}.`];
}

function withSubstituteReplica(
  own: SubmittedFile[],
  substitute: SubstituteReplica | undefined,
): { files: SubmittedFile[]; replicaNotes: string[]; keepsOwnReplica?: boolean } {
  if (substitute === undefined || own.length === 0) return { files: own, replicaNotes: [] };
  const files = substitute.into(own);
  const note =
    files === undefined
      ? `The tests ran on the submission's own replica. The course's ${substitute.title} doesn't match its protocol, language or edition.`
      : `The tests ran on the course's ${substitute.title}. A replay with your own code may behave differently.`;
  return { files: files ?? own, replicaNotes: [note], keepsOwnReplica: files === undefined };
}

/**
 * Stages the files. @returns the error message, if any; an error affects only this submission, and the next command
 * retries
 */
function tryStageFiles(
  files: readonly SubmittedFile[],
  impl: string,
  fatalCodes: readonly string[],
): string | undefined {
  try {
    stageFiles(files, impl);
    return undefined;
  } catch (error) {
    const code = systemCode(error);
    if (code === undefined || fatalCodes.includes(code)) throw error;
    return code === "ENOENT"
      ? changedFilesFault("it was removed while it was being written").message
      : describeMachineError(error);
  }
}

/** Reads back the files that {@link stageFiles} wrote. @throws KitError if they are missing or have changed */
export function readStagedFiles({ impl, hash }: Pick<StagedSubmission, "impl" | "hash">): SubmittedFile[] {
  verifyChecksum(impl, hash);
  return fileNamesUnder(impl).map((name) => ({ name, text: readText(impl, name) }));
}

/** Writes a submission's files to the folder in which they are run, which no other submission may share. */
export function stageFiles(files: readonly SubmittedFile[], folder: string): void {
  makeFolder(folder);
  for (const { name, text } of files) {
    const file = join(folder, name);
    if (name.includes("/")) makeFolder(dirname(file));
    withFile(file, () => writeFileSync(file, text));
  }
}
