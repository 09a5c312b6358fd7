/** A submission as the compiler and the type check see it: only the files that take.ts selects. */
import { foldName } from "./file-name";
import { FolderTree } from "./folder-tree";
import { createLookup, findImportedFile, type Lookup, type LookupPurpose } from "./imports";
import { languageOfFiles } from "./languages";
import { takeFiles, type SubmittedFile } from "./take";
import type { Tree } from "./tree";

/** The path of a submission's folder, or the files themselves. */
export type Origin = string | Tree;

export class Sources {
  readonly files: readonly SubmittedFile[];
  readonly notes: readonly string[];
  readonly refusals: readonly string[];
  /** Why the submission has no usable files. */
  readonly problem: string | undefined;
  private readonly lookup: Lookup;

  /** See {@link takeFiles} for `main` and `entries`. */
  constructor(origin: Origin, main?: string, entries?: readonly string[]) {
    const taken = takeFiles(typeof origin === "string" ? new FolderTree(origin) : origin, [], main, entries);
    this.files = taken.files;
    this.notes = taken.notes;
    this.refusals = taken.refusals ?? [];
    this.problem = taken.problem;
    this.lookup = createLookup(taken.files);
  }

  /** Returns the file with this name, ignoring case. */
  findByName(name: string): SubmittedFile | undefined {
    return this.files.find((file) => foldName(file.name) === foldName(name));
  }

  /** Returns the name of the file that an import refers to, given the import's path within the submission. */
  resolveImport(path: string, purpose: LookupPurpose): string | undefined {
    return findImportedFile(path, purpose, this.lookup).files.at(0);
  }
}

/**
 * Returns the files of the submission in a folder, or none if it can't be read. The compiler reports the reason later.
 */
export function readSubmissionFiles(folder: string): readonly SubmittedFile[] {
  try {
    return new Sources(folder).files;
  } catch {
    return [];
  }
}

/** Returns the language of the submission in a folder, or undefined for TypeScript. */
export function detectLanguage(folder: string): ReturnType<typeof languageOfFiles> {
  return languageOfFiles(readSubmissionFiles(folder));
}
