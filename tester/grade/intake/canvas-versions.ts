/**
 * Restores the original names of files from Canvas. If a student uploads the same name again, Canvas appends `-1` to
 * `-7`, and after that a UUID. But a suffix may be part of the original name, as in `figure-8.ts`, so the student's
 * imports decide.
 */
import { LooseFiles } from "../candidate/loose-files";
import { isEntryFile } from "../candidate/submission";
import { isDraft } from "../../submission/file-name";
import { languageOfFile } from "../../submission/languages";
import { originalName } from "../../submission/restored-names";
import { textAt } from "../../submission/source-text";

const VERSION = /-(\d+|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})(?=(\.[a-z][a-z0-9]*)+$)/i;

/** The name in an import such as `"./log.js"`. */
const IMPORTED = /["'`]\.\/([^"'`\n/]+)["'`]/g;

function stemOf(file: string): string {
  const name = file.toLowerCase();
  return name.replace(languageOfFile(name) === undefined ? /(\.d)?\.[cm]?[jt]s$/ : /\.\w+$/, "");
}

/** Returns a file's imports, or none if it is unreadable. That error is reported later, when the submission is read. */
function importsOf(path: string): string[] {
  const text = textAt(new LooseFiles(new Map([["file", path]])), ["file"]);
  return [...text.matchAll(IMPORTED)].map(([, name]) => stemOf(name));
}

/**
 * Returns the original names of the uploads, in the same order.
 *
 * @param uploads one student's files, oldest first
 */
export function ownNames(uploads: readonly { file: string; path: string }[]): string[] {
  const sources = uploads.filter(({ file }) => /\.ts$/i.test(originalName(file)));
  const imported = new Set(sources.flatMap(({ path }) => importsOf(path)));
  const files = uploads.map(({ file }) => (imported.has(stemOf(file)) || isDraft(file) ? file : originalName(file)));
  const isWanted = (file: string): boolean => imported.has(stemOf(file)) || isEntryFile(`${stemOf(file)}.ts`);
  const plainOf = (file: string): string => file.replace(VERSION, "");
  return files.map((file) => {
    const plain = plainOf(file);
    // If "./log" and "./log-2" are both imported and `log-2-1.ts` exists, that file is the real `log-2.ts`, and the
    // upload named `log-2.ts` is a re-upload of `log.ts`.
    const isOwn =
      isWanted(file) && !(isWanted(plain) && files.some((other) => other !== file && plainOf(other) === file));
    return !isOwn && (isWanted(plain) || files.includes(plain)) ? plain : file;
  });
}
