/**
 * Collects the files to grade from a student's upload: a folder, an archive (possibly nested) or separately uploaded
 * files. It also notices a rival, a second version that the student may have meant. tester/submission/ decides which
 * files count.
 */
import { lstatSync } from "node:fs";
import { join, basename, dirname } from "node:path";
import { few } from "../../base/text/few";
import { describeMachineError, systemCode } from "../../base/machine-error";
import { checksumOf } from "../../run/gate/checksum";
import { interfaceOf } from "../../run/gate/compile";
import { defaultProtocol } from "../../course/registry";
import { serviceFiles } from "../../course/roles";
import { archiveEnding, foldName, isDocument, isDraft, isTestFile, showName } from "../../submission/file-name";
import { FolderTree, isMachineError, openBytes } from "../../submission/folder-tree";
import { isMainFile, takeFiles } from "../../submission/take";
import { openArchive, openInnerArchive } from "../../submission/archive";
import { originalName, RestoredNames } from "../../submission/restored-names";
import { pathOnDisk } from "../../submission/disk-name";
import { languageOfFiles } from "../../submission/languages";
import { findSourceFolder } from "../../submission/source-folder";
import { listSorted, Refusal, Unreadable, type Path, type Tree, type TreeItem } from "../../submission/tree";
import { SURVEY_LIMITS, surveyFiles, type Survey } from "../../submission/survey";
import { readTextOrEmpty } from "../../submission/source-text";
import type { SubmittedFile, FileSelection } from "../../submission/file-selection";
import { declaresRaft, hasNoWork, findOtherVersions, type OtherVersions } from "./rivals";

export { isEntryFile } from "../../submission/take";
export type { SubmittedFile } from "../../submission/file-selection";

/** How many strays, the entries whose paths lead outside the upload, are listed as ignored. */
const STRAYS_MAX = 20;
/** The maximum number of text files that are searched for code. */
const TEXTS_MAX = 20;
/** How many archives inside one submission are opened. */
const ARCHIVES_MAX = 8;
/** How many archives may enclose each other. */
const NESTING_MAX = 2;
/** Matches names that mark the top folder of a repository. */
export const REPOSITORY_MARKER = /^(\.git.*|makefile|package\.json|starter)$/i;

/** Matches the tester's own npm package, which every copy of the handout has. */
export const TESTER_PACKAGE = /^raftlab-\d+\.\d+\.\d+(-[\w.]+)?\.tgz$/;

/** Returns the submission's hash: the SHA-256 of its files' names and contents, in hex. */
export function hashOf(files: readonly SubmittedFile[]): string {
  return checksumOf(files.map(({ name, text }) => ({ name, contents: text })));
}

/** Shortens a submission's hash for display. `raftlab replay --expect submission:…` accepts this form. */
export function shortHash(hash: string): string {
  return hash.slice(0, 12);
}

/** A folder or an archive, or the paths of separately uploaded files by their original names. */
export type UploadPath = string | ReadonlyMap<string, string>;

export interface Submission extends FileSelection {
  /** A note in `notes` that tells the author nothing new, such as the language of her program. */
  routineNote?: string | undefined;
  /** The folder that holds the files. Absent for an archive, and if a name on disk differs. */
  folder?: string | undefined;
  /** Where the files are in the student's repository. Absent for starter/, and if that isn't known. */
  ownFolder?: string | undefined;
  /** Set if the machine caused the problem, not the student. The sentence says what to do. */
  fault?: string | undefined;
  /**
   * Set with `problem` if every file was seen and none is in a language of the labs: what the submission has instead.
   */
  instead?: "documents" | "other files" | undefined;
  /** A sentence that names another Raft in the upload, which is not graded and doesn't hold up the grade. */
  spareNote?: string | undefined;
}

/** Calls `collect`. If it refuses the submission or can't read it, returns an empty submission with that problem. */
function catchRefusal(collect: () => Submission): Submission {
  try {
    return collect();
  } catch (error) {
    const nothing = { files: [], ignored: [], notes: [] };
    if (error instanceof Refusal) return { ...nothing, problem: error.message, advice: error.advice };
    const code = systemCode(error);
    if (code === undefined) throw error;
    const problem = `The submission can't be read: ${code}.`;
    return isMachineError(error)
      ? { ...nothing, problem, fault: describeMachineError(error) }
      : { ...nothing, problem };
  }
}

function isArchive(file: Path): boolean {
  const name = file.at(-1)!;
  return archiveEnding(name) !== undefined && !isDocument(name) && !TESTER_PACKAGE.test(name);
}

/** Says what a submission holds instead of code, or returns undefined if it may hold code after all. */
function classifyNonCode(tree: Tree, { files, isComplete }: Survey): Submission["instead"] {
  const texts = files.filter((file) => /\.txt$/i.test(file.at(-1)!)).slice(0, TEXTS_MAX);
  if (texts.some((file) => declaresRaft(readTextOrEmpty(tree, file)))) return undefined;
  const names = files
    .filter((file) => !isArchive(file))
    .map((file) => file.at(-1)!)
    .filter((name) => !isDocument(name) && !isTestFile(name));
  // There may still be code if some files weren't seen, or if a name could be source, text, a patch or an archive, or
  // has no extension.
  if (!isComplete || names.some((name) => /\.([cm]?tsx?|go|txt|rtf|patch|diff|bundle|zip)\b|^[^.]*$/i.test(name)))
    return undefined;
  return names.length === 0 ? "documents" : "other files";
}

/**
 * Whether the folder has an entry with a matching name. A folder that can't be listed counts as empty, because this
 * only decides the paths shown in feedback, which must never affect a grade.
 */
function hasEntryMatching(tree: Tree, folder: Path, matches: (name: string) => boolean): boolean {
  try {
    return listSorted(tree, folder).some(({ name }) => matches(name));
  } catch {
    return false;
  }
}

/**
 * Returns the path of the graded files within the student's repository, without any folders around the repository. The
 * result goes into shell commands, so an unusual name gives undefined.
 */
function folderInRepository(tree: Tree, folder: Path, files: readonly SubmittedFile[]): string | undefined {
  if (files.length === 0) return undefined;
  const hasPackages = languageOfFiles(files) !== undefined;
  const repositoryDepth = [
    folder.findIndex((name) => foldName(name) === "starter"),
    folder.findIndex((_, depth) =>
      hasEntryMatching(tree, folder.slice(0, depth), (name) => REPOSITORY_MARKER.test(name)),
    ),
    hasPackages ? folder.indexOf("src") : -1,
  ].find((depth) => depth >= 0);
  // Loose files may have been given their package's folder as a prefix, although that folder doesn't exist here.
  if (hasPackages && (repositoryDepth === undefined || hasEntryMatching(tree, folder, isMainFile))) return ".";
  const path = repositoryDepth === undefined ? "starter" : folder.slice(repositoryDepth).join("/");
  return path !== "starter" && /^[\p{L}\w][\p{L}\w ./-]{0,99}$/u.test(path) ? path : undefined;
}

/** The contents of an archive inside a submission. */
type InnerArchive = Submission & { archive: string };

/**
 * Collects one upload. It counts the inner archives that it opens, so that the limit applies to the upload as a whole.
 */
class Collector {
  private archivesOpened = 0;

  /** @param looksForRivals whether to look for other versions of the code after the files have been selected */
  constructor(
    private readonly protocol: string,
    private readonly looksForRivals: boolean,
  ) {}

  /** Collects the submission at this path. */
  collect(path: UploadPath): Submission {
    if (typeof path !== "string") return this.collectFromTree(new LooseFiles(path), 0);
    const found = lstatSync(pathOnDisk(path), { throwIfNoEntry: false });
    if (found === undefined) throw new Refusal("The path doesn't exist.");
    if (found.isSymbolicLink()) throw new Refusal("The path is a link, and links are not followed.");
    if (found.isDirectory()) return this.collectFromTree(new FolderTree(path), 0, path);
    if (archiveEnding(path) !== undefined) return this.collectFromTree(openArchive(path, openBytes(path)), 1);
    throw new Refusal("The file isn't a zip.", "Submit a zip of the source files.");
  }

  /** @param nesting the number of archives around the tree */
  private collectFromTree(tree: Tree, nesting: number, diskPath?: string): Submission {
    try {
      const direct = this.selectFiles(tree, diskPath);
      if (direct.problem !== undefined) return this.collectFromArchives(tree, nesting, direct);
      return this.looksForRivals
        ? { ...direct, doubt: direct.doubt ?? this.findRivalInArchives(tree, nesting, direct) }
        : direct;
    } finally {
      tree.close();
    }
  }

  private selectFiles(tree: Tree, diskPath: string | undefined): Submission {
    const restored = new RestoredNames(tree);
    const place = findSourceFolder(restored, this.protocol, serviceFiles());
    const taken = takeFiles(restored, place.folder, interfaceOf(this.protocol).replica.file, serviceFiles());
    const folder = diskPath !== undefined && place.folder.length > 0 ? join(diskPath, ...place.folder) : diskPath;
    const { rival, spare }: OtherVersions =
      this.looksForRivals && taken.problem === undefined
        ? findOtherVersions(tree, place.folder, taken.files, { isOrdered: tree instanceof LooseFiles })
        : {};
    return {
      ...taken,
      ignored: [...few(tree.strays, STRAYS_MAX, "more such names"), ...taken.ignored],
      notes: [...place.notes, ...restored.notes, ...taken.notes],
      routineNote: place.routineNote,
      ownFolder: folderInRepository(tree, place.folder, taken.files),
      folder: folder !== undefined && restored.notes.size === 0 && pathOnDisk(folder) === folder ? folder : undefined,
      doubt: rival ? describeRival(showName(rival.join("/"))) : taken.doubt,
      spareNote: spare && `${showName(spare.join("/"))} holds another Raft, which was not graded.`,
    };
  }

  /** Reads inner archives, and drops those that hold only documents. */
  private unpackArchives(tree: Tree, nesting: number, files: readonly Path[]): InnerArchive[] {
    const all = files
      .filter(isArchive)
      .slice(0, ARCHIVES_MAX + 1)
      .map((file) => ({
        archive: showName(file.join("/")),
        ...catchRefusal(() => {
          if (nesting > NESTING_MAX || ++this.archivesOpened > ARCHIVES_MAX)
            throw new Refusal("The submission has too many archives inside it.", "Submit one zip of the source files.");
          return this.collectFromTree(openInnerArchive(tree, file), nesting + 1);
        }),
      }));
    return all.filter(({ instead }) => instead !== "documents");
  }

  /** Looks for the code in the archives of a tree that has no usable code of its own. */
  private collectFromArchives(tree: Tree, nesting: number, direct: Submission): Submission {
    const survey = surveyFiles(tree);
    // The tree has a main file that was refused. Report that problem, instead of grading an archive in its place.
    if (survey.files.some((file) => isMainFile(file.at(-1)!))) return direct;
    const instead = classifyNonCode(tree, survey);
    const archives = this.unpackArchives(tree, nesting, survey.files);
    if (archives.length === 0)
      return { ...direct, instead, ...(survey.isCut && { problem: `${direct.problem} ${SURVEY_LIMITS}` }) };
    // Several archives are acceptable only if they all hold the same files.
    if (new Set(archives.map(({ files }) => hashOf(files))).size > 1) {
      const names = archives.map(({ archive }) => archive).join(", ");
      throw new Refusal(
        `The submission has several archives that may hold its code: ${names}.`,
        "Submit only one of them.",
      );
    }
    const { archive, ...inner } = archives.find((each) => each.instead === undefined) ?? archives[0];
    return {
      ...inner,
      notes: inner.problem === undefined ? [`The files were read from ${archive}.`, ...inner.notes] : inner.notes,
      problem: inner.problem && `${archive}: ${inner.problem}`,
      // The upload counts as having no code only if neither the tree nor the archive may hold any.
      instead: instead && inner.instead,
      doubt: inner.doubt ?? (instead === undefined ? `There may be code outside ${archive} too.` : undefined),
    };
  }

  /**
   * Looks for a different version of the code in an archive beside the selected files. An archive inside a repository
   * or another archive is ignored as a leftover, unless the selected files contain no work.
   */
  private findRivalInArchives(tree: Tree, nesting: number, direct: Submission): string | undefined {
    const names = tree
      .list([], Infinity)
      .map(({ name }) => name)
      .sort();
    const isRepository =
      names.some((name) => REPOSITORY_MARKER.test(name)) && !names.map(originalName).some(isMainFile);
    if ((nesting > 0 || isRepository) && !hasNoWork(direct.files)) return undefined;
    const archives = this.unpackArchives(
      tree,
      nesting,
      names.filter((name) => !isDraft(name) && !name.startsWith(".")).map((name) => [name]),
    );
    const rival = archives.find(
      ({ files, instead }) => instead === undefined && hashOf(files) !== hashOf(direct.files),
    );
    return rival && describeRival(rival.archive);
  }
}

function describeRival(name: string): string {
  return `${name} may be the version that the student meant.`;
}

/**
 * Collects the files to grade from a folder or an archive. If the code is only in an archive inside it, that archive is
 * used. If the submission is a copy of the handout, only starter/ is used. It runs nothing, writes nothing and never
 * follows a link. Problems with the submission are returned, not thrown.
 *
 * @param protocol the protocol of the labs that are being graded
 */
export function collectSubmission(
  path: UploadPath,
  protocol: string = defaultProtocol(),
  { looksForRivals = false } = {},
): Submission {
  return catchRefusal(() => new Collector(protocol, looksForRivals).collect(path));
}

/** Returns why an upload can't be graded if it is its author's only one. */
export function objectionToSoleUpload({ problem, doubt, instead, fault }: Submission): string | undefined {
  return fault !== undefined || instead !== undefined ? undefined : (problem ?? doubt);
}

/** Presents separately uploaded files as one folder. */
export class LooseFiles implements Tree {
  readonly strays = [];

  /** @param paths each file's path, by its original name */
  constructor(private readonly paths: ReadonlyMap<string, string>) {}

  list(): TreeItem[] {
    return [...this.paths.keys()].map((name) => ({ name, kind: "file" }));
  }

  read([name]: Path, maxBytes: number): Buffer {
    const path = this.paths.get(name);
    if (path === undefined) throw new Unreadable("not a file");
    return new FolderTree(dirname(path)).read([basename(path)], maxBytes);
  }

  close(): void {
    // There is nothing to close: read() closes each file.
  }
}
