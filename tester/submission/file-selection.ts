/** The types and size limits for the selected files of a submission, in any language. */
import type { Path } from "./tree";

export const TOTAL_BYTES_MAX = 1_048_576;
export const FILES_MAX = 50;

/** The location of a submission's source files. */
export interface SourceLocation {
  folder: Path;
  /** Notes for the student about how the folder was chosen. */
  notes: string[];
  /** The one of these notes that states only the obvious, if any. */
  routineNote?: string | undefined;
}

export interface SubmittedFile {
  /** The path relative to the submission, with forward slashes: `raft.ts`, `util/log.ts`. */
  name: string;
  text: string;
}

/** The selected and the ignored files of a folder. */
export interface FileSelection {
  /** A sentence, if the student may have meant other files than the selected ones. */
  doubt?: string | undefined;
  /** Sorted by name. */
  files: SubmittedFile[];
  /** The ignored files, sorted, each with its reason: `notes.md (not a .ts file)`. */
  ignored: string[];
  /** Other notes for the student, as full sentences. */
  notes: string[];
  /** Those of the notes that explain why an imported file can't be used. */
  refusals?: string[];
  /** Why the submission can't be graded at all. If set, `files` is empty. */
  problem?: string | undefined;
  /** The sentence at the end of `problem` that tells the student what to do, if it has one. */
  advice?: string | undefined;
}
