/** Finds the files of a folder that has no outputs.json, or that has the layout of version 0.1. */
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { isFile, listFolder } from "../../../base/disk";
import { writeWholeFile } from "../../../base/whole-file";
import { findSubmissionFolder } from "../../candidate/find-folder";
import { folderName } from "../../candidate/folder-name";
import { FORMAT_NAMES, formatOf } from "../../formats/formats";
import type { Listener } from "../../listener";
import { formatMissingNames } from "../../merge";
import { PAGE_FOLDERS, timelineFor } from "../../pages/markup";
import { TIMELINES, type PlannedTimeline } from "../../pages/timelines";
import type { Grade, GradesFile } from "../../result";
import {
  CANVAS_FILE,
  GRADEBOOK_FILE,
  GRADES_FILE,
  makeSubmissionNameMatcher,
  readOutputList,
  type IsOfSubmission,
  type WrittenHashes,
} from "../outputs";
import { olderFolderName } from "./older-names";

/** Returns the files that raftlab wrote into a folder. */
export function readWrittenOutputs(folder: string, before: GradesFile | undefined): WrittenHashes {
  return readOutputList(folder) ?? findOutputsByName(folder, before, makeSubmissionNameMatcher(folder, before));
}

/**
 * For a folder without outputs.json, returns the files that have the location and the name of one of raftlab's outputs.
 */
export function findOutputsByName(
  folder: string,
  before: GradesFile | undefined,
  isOurs: IsOfSubmission,
): WrittenHashes {
  if (!existsSync(join(folder, GRADES_FILE))) return new Map();

  const pages = (top: string, isPage: IsOfSubmission): string[] => [
    `${top}report.html`,
    ...PAGE_FOLDERS.flatMap((reader) =>
      listFolder(join(folder, top, reader))
        .filter(isPage)
        .map((name) => `${top}${reader}/${name}/index.html`),
    ),
  ];
  const formats = FORMAT_NAMES.flatMap((format) => {
    const ending = `.${formatOf(format).ending}`;
    const stems = listFolder(join(folder, format)).flatMap((name) =>
      name.endsWith(ending) ? [name.slice(0, -ending.length)] : [],
    );
    return stems.filter((stem) => stem === format || isOurs(stem)).map((stem) => `${format}/${stem}${ending}`);
  });
  // Grades without provenance data come from a version that used the gradebook's old file name.
  const gradebook = before !== undefined && before.provenance === undefined ? CANVAS_FILE : GRADEBOOK_FILE;
  const anonymous = pages("anonymous/", (name) => /^student-\d+$/.test(name));
  const paths = [GRADES_FILE, "grades.csv", gradebook, ...pages("", isOurs), ...anonymous, ...formats];
  return new Map(paths.filter((path) => isFile(join(folder, path))).map((path) => [path, null]));
}

/**
 * Shards from version 0.1 can't be checked against each other. This is only a warning, so that they can still be
 * merged.
 */
export function warnOfOlderShards(shards: readonly string[], grades: readonly Grade[], listener: Listener): void {
  const ungraded = formatMissingNames(copiesWithoutGrade(shards, grades));
  listener.note(
    "These grades don't record how they were made, so raftlab can't check that all shards used the same salt and kit.",
  );
  if (ungraded !== "") listener.note(`No grades for: ${ungraded}. A shard may be missing.`);
}

/** Version 0.1 stored all timelines in `students`. Moves the timelines of hidden runs to the instructor's folder. */
export function gatherOlderTimeline(shard: string, { submission, file, reader }: PlannedTimeline, out: string): void {
  const pages = findSubmissionFolder(join(shard, "students"), submission);
  const drawn = pages && join(pages, TIMELINES, basename(file));
  if (drawn === undefined || !existsSync(drawn)) return;

  writeWholeFile(join(out, file), timelineFor(reader, readFileSync(drawn, "utf8")));
}

/**
 * Returns the folder names of the submissions without a grade. This works because each shard has a copy of every
 * submission.
 */
function copiesWithoutGrade(shards: readonly string[], grades: readonly Grade[]): string[] {
  const graded = new Set(grades.flatMap(({ submission }) => [folderName(submission), olderFolderName(submission)]));
  const copies = new Set(shards.flatMap((shard) => listFolder(join(shard, "submissions"))));
  return [...copies].filter((name) => !graded.has(name)).sort();
}
