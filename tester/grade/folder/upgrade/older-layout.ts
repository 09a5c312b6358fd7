/** Finds the files of a folder that has no outputs.json, or that has the layout of version 0.1. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isFile, listFolder } from "../../../base/disk";
import { FORMAT_NAMES, formatOf } from "../../formats/formats";
import { PAGE_FOLDERS } from "../../pages/markup";
import type { GradesFile } from "../../result";
import {
  CANVAS_FILE,
  GRADEBOOK_FILE,
  GRADES_FILE,
  makeSubmissionNameMatcher,
  readOutputList,
  type IsOfSubmission,
  type WrittenHashes,
} from "../outputs";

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
