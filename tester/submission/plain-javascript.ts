/**
 * Recognizes code in plain JavaScript, so that its author gets one message that says how to turn it into TypeScript,
 * instead of many errors.
 */
import { blankCommentsAndStrings } from "./blank";
import type { Problem } from "./compiler/problem";
import { showName } from "./file-name";
import type { SubmittedFile } from "./file-selection";
import { createLookup, findImportedFile, resolveRelativePath, findRelativeSpecifiers } from "./imports";

export const JAVASCRIPT_FILE = /\.[cm]?js$/i;

export const TYPESCRIPT_ADVICE =
  "Put all your code in .ts files, write import and export instead of require and module.exports, and either add types or begin each file with the line // @ts-nocheck";

export function describeJavaScriptFile(name: string): string {
  return `${showName(name)} is plain JavaScript, but the labs are in TypeScript.`;
}

const UNTYPED_CONSTRUCTOR = /\bconstructor\s*\(\s*[\w$]+\s*[,)]/;
const TYPESCRIPT =
  /\b(interface|enum|type|private|public|readonly) +[\w${]|\(\s*[\w$]+\??\s*:|:\s*(number|string|boolean|void)\b/;

/** Whether a file has no types at all: neither of its own, nor in a `.d.ts` file next to it. */
function isUntyped({ name, text }: SubmittedFile, files: readonly SubmittedFile[]): boolean {
  if (JAVASCRIPT_FILE.test(name)) return findImportedFile(name, "types", createLookup(files)).files.includes(name);
  const code = blankCommentsAndStrings(text);
  return UNTYPED_CONSTRUCTOR.test(code) && !TYPESCRIPT.test(code) && !text.includes("@ts-nocheck");
}

/** Returns the file that has the problem, and those that the problem's line imports. */
function findRelatedFiles({ file, line = 1 }: Problem, files: readonly SubmittedFile[]): SubmittedFile[] {
  const own = files.find(({ name }) => name === file);
  if (own === undefined) return [];
  const imported = findRelativeSpecifiers(own.text.split(/\r\n?|\n/, line).at(-1)!).flatMap((specifier) => {
    const path = resolveRelativePath(own.name, specifier);
    return path === undefined ? [] : findImportedFile(path, "code", createLookup(files)).files;
  });
  return [own, ...files.filter(({ name }) => imported.includes(name))];
}

/** If some problems come from plain JavaScript, returns one problem in their place, followed by the others. */
export function withJavaScriptFirst(
  problems: readonly Problem[],
  files: readonly SubmittedFile[],
): Problem[] | undefined {
  const untyped = files.filter((file) => isUntyped(file, files));
  if (untyped.length === 0) return undefined;
  const causes = problems.map((problem) => findRelatedFiles(problem, files).find((file) => untyped.includes(file)));
  const cause = causes.find((file) => file !== undefined);
  const others = problems.filter((_, i) => causes[i] === undefined);
  return cause && [{ file: cause.name, text: `${describeJavaScriptFile(cause.name)} ${TYPESCRIPT_ADVICE}` }, ...others];
}
