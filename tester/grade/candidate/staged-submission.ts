/** A submission whose files have been copied to the grader's own folder, and anything that prevents its tests. */
import type { ByLanguage } from "../../submission/languages";
import type { LanguageId } from "../../submission/language-list";

/**
 * What is in doubt about an open submission, one that gets no grade until the instructor settles a question about it.
 * Unlike the full reason, which may name other students, this is safe to tell the student.
 */
export const OPEN_KINDS = ["unreadable", "files", "attempts", "author", "lab parts"] as const;
export type OpenKind = (typeof OPEN_KINDS)[number];

/** A submission that is ready to run. If it isn't in TypeScript, it includes its compiler's version. */
export interface StagedSubmission extends ByLanguage<string> {
  name: string;
  /** The SHA-256 of the graded files, in hex. */
  hash: string;
  /** The folder that holds exactly these files. */
  impl: string;
  /** Where the files are in the student's repository. Absent for starter/, and if that isn't known. */
  folder?: string | undefined;
  /** Undefined for TypeScript. */
  language?: LanguageId | undefined;
  /** The student's dialect of Raft, if the course assigns them individually. */
  dialect?: string | undefined;
  /** The protocol of the replica that the submission's services run on, unless that is Raft. */
  protocol?: string | undefined;
  /** Remarks about the files, such as which were ignored. */
  notes: string[];
  /** Whether the submission keeps its own replica because it can't use the course's (--replica). */
  keepsOwnReplica?: boolean | undefined;
  /** Why the whole submission is rejected, as a sentence. */
  problem?: string | undefined;
  /**
   * Set if the instructor must settle a question about the submission before any test runs. It says why, and what to
   * do.
   */
  open?: string | undefined;
  openKind?: OpenKind | undefined;
  /** With `open`, what is wrong with the upload itself. The student may see it. */
  objection?: string | undefined;
  /** Set if a machine error prevents grading. The sentence says what to do. */
  fault?: string | undefined;
  /** Set if `fault` says that the lab parts are in different folders, which a retry doesn't change. */
  isSplit?: true | undefined;
}
