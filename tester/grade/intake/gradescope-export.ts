/** Reads the metadata that Gradescope's "Export submissions" provides for its `submission_12345` folders. */
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { parseDocument } from "yaml";
import * as z from "zod";
import { FileError, readTextFile } from "../../base/platform/text-file";
import { withPlainLineEnds } from "../../base/text/decode";
import { momentFrom } from "../time/parse-date";
import type { Submitter } from "./author-info";

export const METADATA_FILE = "submission_metadata.yml";

/** Whether a file is the metadata, or that of another export under a name such as `submission_metadata (1).yml`. */
export function isMetadataFile(name: string): boolean {
  return /^submission_metadata.*\.yml$/s.test(name);
}

/** Whether a name is that of one of the export's folders. */
export function isExportedName(name: string): boolean {
  return /^submission_\d+$/.test(name);
}

/** The limit is high because the file has the results of every attempt of every student. */
export const METADATA_BYTES_MAX = 256 * 2 ** 20;
/** The maximum number of lines, not counting results and history. A student needs about ten. */
const LINES_MAX = 100_000;

/** The separator between the names of a team's members. */
export const TOGETHER = " + ";

export interface ExportedSubmission {
  /** The name and the student number, such as `Ada Lovelace_201`. A team's members are joined with {@link TOGETHER}. */
  owner: string;
  submitters: Submitter[];
  submittedAtMs?: number | undefined;
}

const text = z
  .string()
  .nullish()
  .transform((value) => (value ?? "").replace(/^(~|null)$/, ""));

/** Ruby writes its keys as `:name`. We also accept `name`. */
function withoutColons(value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key.replace(/^:/, ""), each]));
}

const entrySchema = z.object({
  submitters: z.array(z.preprocess(withoutColons, z.object({ name: text, sid: text, email: text }))),
  // Rails may write a time as an object.
  created_at: z.union([text, z.object({ utc: z.string() }).transform(({ utc }) => utc)]).optional(),
});

/** A line of the file, with its line number. */
type NumberedLine = [number: number, text: string];

/**
 * Returns only the lines that we need. It drops the results and the history, which make up nearly all of the file. It
 * also drops `...` and `---`, which Gradescope writes between some submissions.
 */
function linesRead(yaml: string, file: string): NumberedLine[] {
  const indent = /^( +)["']?:?submitters["']?:/m.exec(yaml)?.[1] ?? "  ";
  const key = new RegExp(`^${indent}["']?:?(\\w+)["']?:(?: |$)`);
  const lines: NumberedLine[] = [];
  let isRead = true;
  let number = 0;
  for (const [line] of yaml.matchAll(/^[^\n]*$/gm)) {
    number++;
    const name = key.exec(line)?.[1];
    if (name !== undefined) isRead = name === "submitters" || name === "created_at";
    // Only an unindented key starts the next submission. Other unindented lines may be the end of a multi-line string.
    else if (/^["']?\w[^\n]*:(\s|$)/.test(line)) isRead = true;
    if (isRead && !/^(\.\.\.|---|%YAML)(\s|$)/.test(line)) lines.push([number, line]);
    if (lines.length > LINES_MAX)
      throw new FileError(`${file} is too large: the limit is ${LINES_MAX} lines of names and times.`);
  }
  return lines;
}

function entriesIn(yaml: string, file: string): [string, unknown][] {
  const lines = linesRead(withPlainLineEnds(yaml), file);
  // Parse every value as a string, so that student numbers keep their leading zeros.
  const document = parseDocument(lines.map(([, line]) => line).join("\n"), { schema: "failsafe" });
  const [error] = document.errors;
  if (error !== undefined) {
    const [number] = lines.at((error.linePos?.[0].line ?? 1) - 1) ?? lines.at(-1)!;
    throw makeExportError(`${file}, line ${number}`, error.message.replace(/ at line \d+[^]*/, ""));
  }
  let list: unknown;
  try {
    list = document.toJS({ maxAliasCount: LINES_MAX });
  } catch (error) {
    throw makeExportError(file, (error as Error).message);
  }
  if (typeof list !== "object" || list === null || Array.isArray(list))
    throw makeExportError(file, "It lists no submissions");
  return Object.entries(list);
}

function makeExportError(place: string, what: string): FileError {
  return new FileError(`${place}: ${what}. Export the submissions from Gradescope again.`);
}

/**
 * Returns the metadata by folder name, from all exports in a folder. The map is empty if there is no metadata file.
 *
 * @param names the folder's entries
 * @throws FileError if a file is unreadable or contradicts another, because the names and the late days depend on it
 */
export function gradescopeExport(folder: string, names: readonly string[]): ReadonlyMap<string, ExportedSubmission> {
  const all = new Map<string, ExportedSubmission>();
  for (const file of names.filter(isMetadataFile).map((name) => join(folder, name)))
    for (const [name, each] of exportedIn(readTextFile(file, METADATA_BYTES_MAX).text, file)) {
      if (!isDeepStrictEqual(all.get(name) ?? each, each))
        throw new FileError(
          `${file}, ${name}: Another metadata file has other students or another time for it. Keep only the newest export.`,
        );
      all.set(name, each);
    }
  return all;
}

/** Parses one metadata file. @param file its name, for error messages @throws FileError */
export function exportedIn(yaml: string, file: string): [folder: string, ExportedSubmission][] {
  return entriesIn(yaml, file).map(([name, entry]) => [name, readExportEntry(name, entry, `${file}, ${name}`)]);
}

function readExportEntry(folder: string, entry: unknown, place: string): ExportedSubmission {
  const read = entrySchema.safeParse(withoutColons(entry));
  if (!read.success)
    throw makeExportError(place, `Its ${String(read.error.issues[0].path[0] ?? "entry")} can't be read`);
  const { submitters, created_at: time = "" } = read.data;
  // In YAML, a time without a zone is in UTC.
  const submittedAtMs = momentFrom(`${time} Z`) ?? momentFrom(time);
  if (time !== "" && submittedAtMs === undefined) throw makeExportError(place, `"${time}" is not a time`);
  // If a student has no student number, use the submission's number, because two students may have the same name.
  const number = folder.replace(/^submission_/, "");
  const owner = submitters.map(({ name, sid }) => `${name || "submission"}_${sid || number}`).join(TOGETHER);
  const listed = submitters.map(({ name, sid, email }) => ({ name, id: sid, login: email }));
  return { owner: owner || folder, submitters: listed, submittedAtMs };
}
