/**
 * Reads the package clause, the imports and the names of a Go file. Selecting a submission's files needs them, and must
 * work on a machine without Go. The build reads those files with Go's own parser (file-summary.ts).
 */
import { posix } from "node:path";

export interface Header {
  /** The name in the package clause, or "" if there is none. */
  package: string;
  /** Each import's path, and the name by which the file probably refers to it. */
  imports: { path: string; alias: string }[];
}

/** Matches a comment, a quoted path or a name. */
const WORD = /\/\/.*|\/\*[^]*?(?:\*\/|$)|["`]([^"`\n]*)["`]|([\p{L}\p{N}_]+)/gu;

export function parseHeader(source: string): Header {
  const header: Header = { package: "", imports: [] };
  // The last name that was read, or undefined before `package`. After a path it is "import", so that the next path in a
  // group has no alias.
  let previous: string | undefined;
  for (const [, path, name] of source.matchAll(WORD)) {
    if (path === undefined && name === undefined) continue;
    // Stop if the file doesn't start with `package`, or at the first declaration.
    if (previous === undefined ? name !== "package" : ["func", "type", "var", "const"].includes(name)) break;
    if (previous === "package") header.package = name ?? "";
    else if (path !== undefined)
      header.imports.push({ path, alias: previous === "import" ? posix.basename(path) : previous! });
    previous = name ?? "import";
  }
  return header;
}

const LITERAL_OR_COMMENT = /(`[^`]*`?|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?)|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

/** Returns a file without its comments, so that a search for one of the course's names finds only code. */
export function stripComments(source: string): string {
  return source.replace(LITERAL_OR_COMMENT, (_, literal?: string) => literal ?? " ");
}

/** Returns the words in a file's code, without those in comments and literals. */
export function wordsIn(source: string): string[] {
  return source.replace(LITERAL_OR_COMMENT, " ").match(/[\p{L}\p{N}_]+/gu) ?? [];
}

const NAMES = String.raw`[\p{L}\p{N}_]+(?:\s*,\s*[\p{L}\p{N}_]+)*`;
const DECLARATION = new RegExp(String.raw`^(?:func\s*\([^()]*\)\s*|(?:func|type|var|const)\s+)(${NAMES})`, "gmu");
const GROUP = /^(?:type|var|const)\s*\(([^]*?)(?:^\)|(?![^]))/gm;
const IN_GROUP = new RegExp(String.raw`^[ \t]*(${NAMES})`, "gmu");

const BEFORE_TYPE = new RegExp(String.raw`(${NAMES})(\s*:=|[ \t]+(?=[\p{L}[]|\*\S))?`, "gu");

/** Returns a file's variables, parameters and fields, which precede `:=` or a type. It also returns some keywords. */
export function localsIn(source: string): string[] {
  const found = [...source.replace(LITERAL_OR_COMMENT, " ").matchAll(BEFORE_TYPE)];
  return found.flatMap(([, names, after]) => (after ? names.split(/\s*,\s*/) : []));
}

/** Returns a file's top-level names and methods. It finds only declarations that start a line, as gofmt writes them. */
export function declaredIn(source: string): string[] {
  const code = source.replace(LITERAL_OR_COMMENT, " ");
  const grouped = [...code.matchAll(GROUP)].flatMap(([, group]) => [...group.matchAll(IN_GROUP)]);
  return [...code.matchAll(DECLARATION), ...grouped].flatMap(([, names]) => names.split(/\s*,\s*/));
}
