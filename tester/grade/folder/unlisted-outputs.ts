/** Finds raftlab's own files in a grades folder that has no outputs.json. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { parsedJson } from "../../base/text/json";
import { folderName, olderFolderName } from "../candidate/folder-name";
import { endingOf, FORMAT_NAMES } from "../formats/formats";
import { PAGE_FOLDERS } from "../pages/student-folder";
import type { GradesFile } from "../result";
import { CANVAS_FILE, GRADEBOOK_FILE, GRADES_FILE, type WrittenHashes } from "./outputs";

export const JOURNAL_FILE = "journal.jsonl";

/** Returns whether a file or folder name was derived from a submission's name. */
export type IsOfSubmission = (name: string) => boolean;

/** Returns a predicate that matches every submission that was ever graded into the folder. */
export function submissionsEverIn(folder: string, before: GradesFile | undefined): IsOfSubmission {
  const graded = before?.grades.map(({ submission }) => submission) ?? [];
  const staged = before?.provenance?.submissions.map(({ name }) => name) ?? [];
  const names = [...graded, ...staged, ...namesInJournal(join(folder, JOURNAL_FILE))];
  const known = new Set([...names.map(folderName), ...names.map(olderFolderName)]);
  return (name) => known.has(name);
}

const lineSchema = z.object({ submission: z.string() });

function namesInJournal(file: string): string[] {
  const lines = isFile(file) ? readFileSync(file, "utf8").split("\n") : [];
  return lines.flatMap((line) => lineSchema.safeParse(parsedJson(line)).data?.submission ?? []);
}

/** Returns whether the path is a regular file. A pipe doesn't count, because it can be read only once. */
export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

/** Returns the files that have the location and the name of one of raftlab's outputs. */
export function unlistedOutputs(folder: string, before: GradesFile | undefined, isOurs: IsOfSubmission): WrittenHashes {
  if (!existsSync(join(folder, GRADES_FILE))) return new Map();
  const namesIn = (path: string): string[] =>
    existsSync(join(folder, path)) && !isFile(join(folder, path)) ? readdirSync(join(folder, path)) : [];
  const pages = (top: string, isPage: IsOfSubmission): string[] => [
    `${top}report.html`,
    ...PAGE_FOLDERS.flatMap((reader) =>
      namesIn(`${top}${reader}`)
        .filter(isPage)
        .map((name) => `${top}${reader}/${name}/index.html`),
    ),
  ];
  const formats = FORMAT_NAMES.flatMap((format) => {
    const ending = `.${endingOf(format)}`;
    const stems = namesIn(format).flatMap((name) => (name.endsWith(ending) ? [name.slice(0, -ending.length)] : []));
    return stems.filter((stem) => stem === format || isOurs(stem)).map((stem) => `${format}/${stem}${ending}`);
  });
  // Grades without provenance data come from a version that used the gradebook's old file name.
  const gradebook = before !== undefined && before.provenance === undefined ? CANVAS_FILE : GRADEBOOK_FILE;
  const anonymous = pages("anonymous/", (name) => /^student-\d+$/.test(name));
  const paths = [GRADES_FILE, "grades.csv", gradebook, ...pages("", isOurs), ...anonymous, ...formats];
  return new Map(paths.filter((path) => isFile(join(folder, path))).map((path) => [path, null]));
}
