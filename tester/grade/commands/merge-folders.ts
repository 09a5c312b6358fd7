/**
 * `raftlab merge`: combines several output folders into one for the whole class. Each holds the grades of a shard (a
 * slice of the class graded separately) or of a section with its own roster.
 */
import { join } from "node:path";
import { without } from "../../base/lists";
import { listFolder } from "../../base/disk";
import { keepOutOfGit } from "../../base/private-files";
import { realPath } from "../../base/real-path";
import { UsageError } from "../../base/usage-error";
import { writeWholeFile } from "../../base/whole-file";
import { argumentsOf, type Choices, pickChoices } from "../options";
import type { RememberedOptions } from "../folder/memory-file";
import { isReleased } from "../formats/formats";
import { graderKit } from "../execute/grader-kit";
import { mergeGrades, type Merged, type ShardGrades } from "../merge";
import { possibleTimelines, TIMELINES, removeStaleTimelines } from "../pages/timelines";
import { updateStoredGrades } from "../stages/stored";
import type { Shard } from "../students/adjustments/folder-adjustments";
import { LockedFolder, createOutputFolder, readEarlierGrading, revisionOf } from "../folder/graded-folder";
import { readGradesFile, hasGrades } from "../folder/grades-file";
import { inheritUploads } from "../folder/uploads-file";
import { JOURNAL_FILE } from "../folder/outputs";
import { Publication } from "../class/publication";
import { noListener, type Listener, reportList, warning } from "../listener";
import { NoticeLog } from "../notices";
import { GradeJournal } from "../execute/journal";
import { submissionNamesOf, type GradesFile } from "../result";
import { mergeMatches } from "../folder/saved-options";
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { folderName } from "../candidate/folder-name";
import { PAGE_FOLDERS } from "../pages/markup";
import { ConfirmedMatches, filterMatches } from "../students/match/confirmed";
import { mergeTables } from "../students/shards/merge-tables";
import { areSections, sectionsToShards } from "../students/shards/sections";
import { studentKey } from "../student";
import { withLossesSettled } from "../students/published";
import { listFew } from "../../base/text/few";
import { findSubmissionFolder } from "../candidate/find-folder";

const MISSING_SHOWN = 20;

export interface MergeOptions {
  env?: Readonly<NodeJS.ProcessEnv>;
  out: string;
  allowMissing?: boolean;
}

/** Merges `folders` into `options.out`, and returns the exit code. */
export function mergeFolders(folders: readonly string[], options: MergeOptions, baseListener: Listener): number {
  const { out, env = {} } = options;
  const revision = revisionOf(out);
  const past = readEarlierGrading(out, noListener);
  const log = new NoticeLog(baseListener, past.memory?.remarks);
  const listener = log.about("outcome");
  const { merged, shards } = readShards(folders, options, listener);
  const memory = { ...mergeSavedOptions(shards), fitted: past.memory?.fitted };
  const { graded, adjustments, outputs } = updateStoredGrades(
    withStudents(merged, shards, past.before, memory.choices),
    { out, env, past, memory, shards, exported: { file: memory.choices.gradebook } },
    listener,
  );
  const { grades } = graded;
  // Identify the timelines by the kit that graded the shards, because `merge` may be running a different version.
  const timelines = possibleTimelines(grades, merged.provenance?.kit ?? graderKit(), isReleased(outputs.context));
  folders.forEach(keepOutOfGit);
  createOutputFolder(out);
  const lockedFolder = new LockedFolder(out, listener, revision);
  try {
    // Read the output folder again now that it is locked.
    const lockedState = readEarlierGrading(out, listener);
    const contents = { graded, adjustments, timelines, isMerge: true };
    const publication = new Publication(contents, outputs, lockedState, log);
    reportReplacedOptions(lockedState.memory?.choices ?? {}, memory.choices, warning(listener));
    gatherSubmissions(folders, lockedFolder.copies.path, [...submissionNamesOf(grades), ...merged.missing]);
    const journal = new GradeJournal(join(out, JOURNAL_FILE));
    for (const folder of folders) journal.importFrom(join(folder, JOURNAL_FILE));
    publication.write(lockedFolder.copies);
    for (const folder of folders) inheritUploads(folder, out);
    for (const folder of folders)
      for (const pages of PAGE_FOLDERS) copyTimelines(join(folder, pages), join(out, pages));
    removeStaleTimelines(timelines, out);
    return publication.finish();
  } finally {
    lockedFolder.release();
  }
}

/** Reads the folders, and returns their merged grades, and what each of them has stored. */
function readShards(
  folders: readonly string[],
  options: MergeOptions,
  listener: Listener,
): { merged: Merged; shards: Shard[] } {
  const { out } = options;
  const shardGrades = readShardGrades(folders, options);
  // Sections each know only their own submissions. Rewrite them as shards of one class, so that the rest can treat both
  // alike.
  const sections = areSections(shardGrades) ? sectionsToShards(shardGrades) : undefined;
  const merged = mergeShards(sections ?? shardGrades, options, warning(listener));
  if (folders.some((folder) => realPath(folder) === realPath(out)))
    throw new UsageError(`--out ${out} is one of the folders to merge. Choose a different output folder.`);
  const shards = shardGrades.map(({ folder }, i) => {
    const shard = { folder, ...readEarlierGrading(folder, listener) };
    return sections === undefined ? shard : asSection(shard, sections[i]);
  });
  return { merged, shards };
}

/**
 * Adapts a section's folder for merging. Its roster is dropped, because it doesn't list the whole class, so a later
 * grading must name one. A `--match` is dropped if another section grades that submission.
 */
function asSection(shard: Shard, { folder, ...sectionGrades }: ShardGrades): Shard {
  const { choices, cautions } = shard.memory!;
  const submissions = sectionGrades.provenance!.submissions.map(({ name }) => name);
  const graded = submissionNamesOf(sectionGrades.grades);
  const [unknownToClass, notGradedHere] = [submissions, graded].map((names) =>
    new ConfirmedMatches(choices.match).unknownAmong(names),
  );
  const match = filterMatches(choices.match ?? [], (name) => unknownToClass.has(name) || !notGradedHere.has(name));
  return {
    ...shard,
    before: { ...shard.before!, ...sectionGrades },
    memory: {
      ...shard.memory!,
      choices: pickChoices({ ...choices, roster: undefined, match: match.length === 0 ? undefined : match }),
      unnamed: ["roster"],
      cautions: cautions?.map(([first, ...rest]) => [`${folder}: ${first}`, ...rest]),
    },
  };
}

/** The merged folder remembers the first shard's options, and the matches of all shards. */
function mergeSavedOptions(shards: readonly Shard[]): RememberedOptions {
  const first = shards[0].memory!;
  const matches = mergeMatches(shards.map(({ memory }) => memory!.choices));
  const cautions = shards.flatMap(({ memory }) => memory!.cautions ?? []);
  return {
    ...first,
    carriedFrom: undefined,
    remarks: undefined,
    choices: pickChoices({ ...first.choices, ...matches, shard: undefined }),
    cautions: [...new Map(cautions.map((lines) => [lines.join("\n"), lines])).values()],
  };
}

/** Returns the merged grades with one table of students. */
function withStudents(
  { missing, ...merged }: Merged,
  shards: readonly Shard[],
  previous: GradesFile | undefined,
  choices: Choices,
): GradesFile {
  const files = shards.flatMap(({ before }) => before ?? []);
  const rows = mergeTables(files, previous?.students);
  const matches = new ConfirmedMatches(choices.match);
  if (rows === undefined) return { format: "raftlab/grades/1", ...merged };
  const { students, lost } = withLossesSettled(rows, {
    names: new Set([...submissionNamesOf(merged.grades), ...missing]),
    isDecided: (name) => matches.of(name) !== undefined,
    wordFor: () => "LOGIN",
  });
  const absent = merged.absent?.map((student) => ({ ...lost.get(studentKey(student)), ...student }));
  return { format: "raftlab/grades/1", ...merged, absent, students };
}

/**
 * Reports the options that the merge overwrites. An earlier command in the merged folder may have chosen a newer
 * export, or corrected a match.
 */
function reportReplacedOptions(own: Choices, merged: Choices, listener: Listener): void {
  const [before, after] = [own, merged].map((choices) => argumentsOf(choices).map((words) => words.join(" ")));
  const replaced = without(before, after);
  reportList(listener.note, "The shards' options replace this folder's own", replaced.join(", "));
}

/** @throws UsageError if a folder has no grades */
function readShardGrades(folders: readonly string[], { allowMissing = false }: MergeOptions): ShardGrades[] {
  const unfinished = folders.filter((folder) => !hasGrades(folder));
  if (unfinished.length === folders.length || (unfinished.length > 0 && !allowMissing))
    throw new UsageError(`There are no grades in ${unfinished.join(", ")}. Run that grade command again to finish it.`);
  return folders.filter(hasGrades).map((folder) => ({ folder, ...readGradesFile(folder) }));
}

/** @throws UsageError if the folders belong to different classes, or if a shard is missing */
function mergeShards(
  shardGrades: readonly ShardGrades[],
  { allowMissing = false }: MergeOptions,
  listener: Listener,
): Merged {
  const merged = mergeGrades(shardGrades);
  if ("conflict" in merged) throw new UsageError(`${merged.conflict}.`);
  const names = listFew(merged.missing, MISSING_SHOWN);
  if (names !== "" && !allowMissing)
    throw new UsageError(
      `There are no grades for ${names}. Merge all shards of the class, or add --allow-missing to continue without them.`,
    );
  reportList(listener.note, "No grades for", names);
  if (merged.provenance === undefined)
    listener.note(
      "These grades don't record how they were made. Check that no shard is missing, and that all ran the same tests and seeds.",
    );
  return merged;
}

/** Copies a file or a folder. It avoids `cpSync`, which has garbled non-ASCII folder names on Windows. */
function copyAll(from: string, to: string): void {
  if (!lstatSync(from).isDirectory()) return writeWholeFile(to, readFileSync(from));
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from)) copyAll(join(from, name), join(to, name));
}

/** Each shard has copied the whole class, but only the one that graded a submission knows which attempt counts. */
function gatherSubmissions(shards: readonly string[], to: string, names: readonly string[]): void {
  const graders = new Map(
    shards.flatMap((shard) => readGradesFile(shard).grades.map((each) => [each.submission, shard])),
  );
  for (const name of names) {
    const copies = [graders.get(name) ?? [], shards]
      .flat()
      .map((each) => findSubmissionFolder(join(each, "submissions"), name));
    const copy = copies.find((each) => each !== undefined);
    if (copy !== undefined) copyAll(copy, join(to, folderName(name)));
  }
}

function copyTimelines(from: string, to: string): void {
  for (const name of listFolder(from)) {
    const own = join(from, name, TIMELINES);
    if (existsSync(own)) copyAll(own, join(to, name, TIMELINES));
  }
}
