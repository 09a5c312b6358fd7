/**
 * The summary of a submitted Go file: its package, imports and declarations, as Go's own parser finds them. The adapter
 * (inside/adapter/summary/) writes it as JSON, and the build is planned from it.
 */
import type { SubmittedFile } from "../submission/file-selection";

/** A name or a path in a source file, with its line. */
export interface Mention {
  text: string;
  line: number;
}

/** One Go file. Its text has no byte order mark. A file of the course's tester has only the student's additions. */
export interface GoFileSummary extends SubmittedFile {
  /** The name in the package clause, or "" if there is none. */
  package: string;
  imports: Mention[];
  /** The first word of each comment that starts with `//go:`. */
  directives: Mention[];
  /** The top-level names, such as `clone`, or `Persister.Save` for a method. */
  declared: string[];
  /** The fields of named structs, such as `Persister.snapshot`. */
  fields: string[];
  /**
   * `request` is the type of a function's first parameter if it has the signature of an RPC handler, and otherwise "".
   */
  functions: { name: string; isVariadic: boolean; request: string }[];
  /**
   * The course's declarations that the student has changed (originals.ts). In `text`, changed constants and functions
   * have been restored to the course's version, but changed methods are still the student's.
   */
  changed: Mention[];
}

export function declares(files: readonly GoFileSummary[], name: string): boolean {
  return files.some(({ declared }) => declared.includes(name));
}

/** Whether a file declares a Persister with the course's fields, which the build can connect to the simulated disk. */
export function hasCourseFields({ fields }: GoFileSummary): boolean {
  return fields.includes("Persister.raftstate") && fields.includes("Persister.snapshot");
}
