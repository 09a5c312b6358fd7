/** The adapter for Gradescope's exports. `formats/gradescope.ts` writes the results of its autograder. */
import { parseDocument } from "yaml";
import * as z from "zod";
import { isObject } from "../../course/definition";
import { FileError } from "../../base/platform/text-file";
import { withPlainLineEnds } from "../../base/text/decode";
import { parseMoment } from "../time/parse-date";
import { TEAM_SEPARATOR } from "../submission-names";
import type { ListedSubmission, Manifest, Platform, PlatformTable } from "./platform";
import type { Column } from "../roster/table/columns";

/** The maximum number of lines, not counting results and history. A student needs about ten. */
const LINES_MAX = 100_000;

const text = z
  .string()
  .nullish()
  .transform((value) => (value ?? "").replace(/^(~|null)$/, ""));

/** Ruby writes its keys as `:name`. We also accept `name`. */
function withoutColons(value: unknown): unknown {
  if (!isObject(value)) return value;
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
function extractNeededLines(yaml: string, file: string): NumberedLine[] {
  const indent = /^( +)["']?:?submitters["']?:/m.exec(yaml)?.[1] ?? "  ";
  const key = new RegExp(`^${indent}["']?:?(\\w+)["']?:(?: |$)`);
  const lines: NumberedLine[] = [];
  let isNeeded = true;
  let number = 0;
  for (const [line] of yaml.matchAll(/^[^\n]*$/gm)) {
    number++;
    const name = key.exec(line)?.[1];
    if (name !== undefined) isNeeded = name === "submitters" || name === "created_at";
    // Only an unindented key starts the next submission. Other unindented lines may be the end of a multi-line string.
    else if (/^["']?\w[^\n]*:(\s|$)/.test(line)) isNeeded = true;
    if (isNeeded && !/^(\.\.\.|---|%YAML)(\s|$)/.test(line)) lines.push([number, line]);
    if (lines.length > LINES_MAX)
      throw new FileError(`${file} is too large: the limit is ${LINES_MAX} lines of names and times.`);
  }
  return lines;
}

function parseEntries(yaml: string, file: string): [string, unknown][] {
  const lines = extractNeededLines(withPlainLineEnds(yaml), file);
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

/** @param file its name, for error messages @throws FileError */
function readMetadata(yaml: string, file: string): Manifest {
  const entries = parseEntries(yaml, file);
  return {
    submissions: new Map(entries.map(([name, entry]) => [name, readExportEntry(name, entry, `${file}, ${name}`)])),
  };
}

function readExportEntry(folder: string, entry: unknown, place: string): ListedSubmission {
  const read = entrySchema.safeParse(withoutColons(entry));
  if (!read.success)
    throw makeExportError(place, `Its ${String(read.error.issues[0].path[0] ?? "entry")} can't be read`);
  const { submitters, created_at: time = "" } = read.data;
  // In YAML, a time without a zone is in UTC.
  const submittedAtMs = parseMoment(`${time} Z`) ?? parseMoment(time);
  if (time !== "" && submittedAtMs === undefined) throw makeExportError(place, `"${time}" is not a time`);
  // If a student has no student number, use the submission's number, because two students may have the same name.
  const number = folder.replace(/^submission_/, "");
  const owner = submitters.map(({ name, sid }) => `${name || "submission"}_${sid || number}`).join(TEAM_SEPARATOR);
  const listed = submitters.map(({ name, sid, email }) => ({ name, id: sid, login: email }));
  return { owner: owner || folder, submitters: listed, submittedAtMs, writtenTime: time };
}

const METADATA_FILE = "submission_metadata.yml";

function latenessColumns({ columns }: PlatformTable): Column[] {
  return columns.filter(({ name }) => /^lateness \(h:m:s\)$/i.test(name));
}

/** Reads Gradescope's lateness, such as `26:10:05`. */
function parseLateDays(text: string): number | undefined {
  const [, hours, minutes, seconds] = (/^(\d+):(\d\d):(\d\d)$/.exec(text) ?? []).map(Number);
  return hours === undefined ? undefined : Math.ceil((hours + minutes / 60 + seconds / 3_600) / 24);
}

/**
 * The adapter for Gradescope's exports of submissions and grades. `formats/gradescope.ts` writes the results of its
 * autograder.
 */
export const GRADESCOPE: Platform = {
  name: "Gradescope",
  manifest: {
    // Another export's may have a name such as `submission_metadata (1).yml`.
    isFile: (name) => /^submission_metadata.*\.yml$/s.test(name),
    // The file has the results of every attempt of every student.
    bytesMax: 256 * 2 ** 20,
    read: readMetadata,
    numbered: { folder: /^submission_\d+$/, listedIn: METADATA_FILE },
    howToCombine: `rename its ${METADATA_FILE} to submission_metadata-2.yml`,
  },
  table: {
    fits: (table) => latenessColumns(table).length > 0,
    flagColumns: latenessColumns,
    statusIn(table, row) {
      const days = parseLateDays(table.peek(row, latenessColumns(table)[0]));
      return days === undefined ? undefined : { hasSubmitted: true, isLate: days > 0, days };
    },
  },
};
