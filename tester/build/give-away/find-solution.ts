/**
 * Looks for a solution in files that are about to be published. Reading can't tell whether a program works, so it is
 * run. A run can't see a solved Lab 2B behind an unsolved Lab 2A, so each starter file must also keep its `todo` calls.
 */
import { without } from "../../base/lists";
import type { FolderContents } from "../../base/written-folder";
import { isStudentFile } from "../handout/starter";
import { listGapFiles, listOpenParts, listOriginals, type GapFile } from "./gaps";
import { listPassedTests } from "./passed-tests";
import {
  listPrograms,
  listProgramsInOtherLanguage,
  listProgramsWith,
  selectImported,
  type PublishedProgram,
} from "./programs";
import { listSources, type Source } from "./sources";

export type Solution =
  | { kind: "no todo"; path: string; labs: string[] }
  | { kind: "passes"; path: string; tests: string[] }
  | { kind: "syntax error"; path: string };

export interface Publication {
  files: FolderContents;
  /** The lab parts and tests whose solution the course gives away on purpose. */
  given: readonly string[];
  /** Whether a file is known to be harmless, so that it needs no check of its own. */
  isKnown(path: string, bytes: Buffer): boolean;
  /** Whether an earlier run released the file. It lacks the `todo` calls of lab parts that were added since. */
  isOlder?(path: string): boolean;
  /** Whether the files may be a student's, and so need the grader's sandbox. The course's own are trusted. */
  mayBeStudents?: boolean;
}

/** A source, and the starter files whose place it could take. */
interface Version {
  source: Source;
  originals: GapFile[];
}

/** Returns the files that a source imports, apart from those that have gaps of their own. A course may split a file. */
function listHelpers({ path, bytes }: Source, files: FolderContents): Source[] {
  const imported = listSources(selectImported(new Map([...files, [path, bytes]]), [path]));
  const withGaps = listVersions(imported).map(({ source }) => source);
  return without(imported, withGaps);
}

function findClosedGaps({ source, originals }: Version, { files, given }: Publication): Solution[] {
  const { path } = source;
  const [own, ...inHelpers] = [source, ...listHelpers(source, files)].map(({ bytes }) => listOpenParts(String(bytes)));
  if (own === undefined) return [{ kind: "syntax error", path }];
  const open = [own, ...inHelpers].flat();
  const closed = originals.map(({ labs }) => labs.filter((lab) => !open.includes(lab) && !given.includes(lab)));
  // Paxos and VR both call their class Replica, so the closest original counts.
  const [labs] = closed.toSorted((a, b) => a.length - b.length);
  return labs.length === 0 ? [] : [{ kind: "no todo", path, labs }];
}

function listVersions(sources: readonly Source[]): Version[] {
  const gaps = listGapFiles();
  return sources.flatMap((source) => {
    const own = gaps.filter(({ path }) => path === source.path);
    const originals = own.length > 0 ? own : listOriginals(source.bytes.toString("utf8"), gaps);
    return originals.length === 0 ? [] : [{ source, originals }];
  });
}

/** @throws KitError if a program can't be run on this machine */
export async function findSolution(publication: Publication): Promise<Solution | undefined> {
  const { files, given } = publication;
  const unknown = listSources(new Map([...files].filter(([path, bytes]) => !publication.isKnown(path, bytes))));
  const versions = listVersions(unknown);
  const [closed] = versions
    .filter(({ source }) => !source.isExcerpt && !publication.isOlder?.(source.path))
    .flatMap((version) => findClosedGaps(version, publication));
  if (closed !== undefined) return closed;
  for (const program of collectPrograms(files, unknown, versions)) {
    const tests = await listPassedTests(program, given, publication.mayBeStudents ? "auto" : "none");
    if (tests.length > 0) return { kind: "passes", path: program.origin, tests };
  }
  return undefined;
}

function* collectPrograms(
  files: FolderContents,
  unknown: readonly Source[],
  versions: readonly Version[],
): Generator<PublishedProgram> {
  const starter = new Map([...files].filter(([path]) => isStudentFile(path)));
  const changed = unknown.map(({ path }) => path).filter(isStudentFile);
  if (changed.length > 0) yield* listPrograms(starter, (path) => (changed.includes(path) ? path : undefined));
  for (const { source, originals } of versions)
    for (const { path } of originals.filter((original) => original.path !== source.path))
      yield* listProgramsWith(source, path, listSources(files), starter);
  for (const source of unknown) yield* listProgramsInOtherLanguage(source, unknown);
}
