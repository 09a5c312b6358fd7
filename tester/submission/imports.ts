/**
 * Resolves imports to files. The compiler, the type check and the selection of a submission's files all use these
 * rules.
 */
import { foldName } from "./file-name";

/** Returns the files whose paths match this one, ignoring case. Paths are relative to the submission. */
export type Lookup = (path: string) => readonly string[];

/**
 * The purpose of a lookup. The compiler needs code, while the type check prefers a `.d.ts` file to the JavaScript next
 * to it.
 */
export type LookupPurpose = "code" | "types";

export const IMPORTABLE = /\.(m?[jt]s|json)$/i;

/** The extensions that an import may omit, in the order in which they are tried. */
const ENDINGS: Readonly<Record<LookupPurpose, readonly string[]>> = {
  code: [".ts", ".mts", ".js", ".mjs", ".json"],
  types: [".ts", ".mts", ".d.ts", ".js", ".mjs", ".json"],
};

/**
 * Resolves a relative import within a submission: `"../entry.ts"` in `log/a.ts` gives `entry.ts`. A folder's path ends
 * in a slash, and the top folder is `""`. Returns undefined for a path that leaves the submission at any point, even if
 * it comes back, because the folder's name and its siblings differ between machines.
 *
 * @param importer the importing file, relative to the submission, with forward slashes; `""` for the kit's own entry
 *   point
 */
export function resolveRelativePath(importer: string, specifier: string): string | undefined {
  const segments = specifier.split(/[/\\]/);
  if (segments[0] !== "." && segments[0] !== "..") return undefined;
  const path = importer.split("/").slice(0, -1);
  for (const segment of segments) {
    if (segment === ".." && path.pop() === undefined) return undefined;
    if (!isNameless(segment)) path.push(segment);
  }
  return (isNameless(segments.at(-1)!) ? [...path, ""] : path).join("/");
}

function isNameless(segment: string): boolean {
  return segment === "" || segment === "." || segment === "..";
}

/**
 * Returns the files that a path may refer to, most likely first. As in TypeScript, `x.js` means `x.ts` if both exist.
 */
function candidatesFor(path: string, purpose: LookupPurpose): string[] {
  const withEndings = (stem: string): string[] => ENDINGS[purpose].map((ending) => stem + ending);
  if (path === "" || path.endsWith("/")) return withEndings(`${path}index`);
  const sourceEndings = purpose === "code" ? [".$1ts"] : [".$1ts", ".d.$1ts"];
  const sources = sourceEndings.map((ending) => path.replace(/\.(m?)js$/i, ending));
  const asWritten = IMPORTABLE.test(path) ? [...sources, path] : [];
  return [...asWritten, ...withEndings(path), ...withEndings(`${path}/index`)];
}

export interface ResolvedImport {
  /** The matching files. There are several only if they differ just in case, and none matches the import exactly. */
  files: readonly string[];
  /** Whether the import and the file name differ in case. */
  isInOtherCase: boolean;
}

/**
 * Finds the file for a path from {@link resolveRelativePath}. Without an exact match it ignores case, as Windows and
 * macOS do.
 */
export function findImportedFile(path: string, purpose: LookupPurpose, lookup: Lookup): ResolvedImport {
  const found = candidatesFor(path.normalize("NFC"), purpose).map((name) => ({ name, files: lookup(name) }));
  const exact = found.find(({ name, files }) => files.includes(name));
  if (exact !== undefined) return { files: [exact.name], isInOtherCase: false };
  const files = found.find((each) => each.files.length > 0)?.files ?? [];
  return { files, isInOtherCase: files.length > 0 };
}

/** Returns a lookup over these files. No two of their names may differ only in case. */
export function createLookup(files: readonly { name: string }[]): Lookup {
  const names = new Map(files.map(({ name }) => [foldName(name), [name]]));
  return (path) => names.get(foldName(path)) ?? [];
}

/** Matches a quoted path that starts with `./` or `../`, or is just `.` or `..`. */
const RELATIVE = /(["'`])(\.\.?(?:[/\\](?:(?!\1).){0,200})?)\1/g;
const REFERENCE = /^[ \t\ufeff]*\/\/\/\s*<reference\s+path\s*=\s*(["'])(.{1,200}?)\1/gm;

/**
 * Returns every string in a source that may be a relative import. It doesn't parse the source, because TypeScript
 * parsers are slow to load. So it also matches paths in comments, which at worst includes an extra file. An
 * unusable file therefore gets only a note, and the compiler decides whether that is an error.
 */
export function findRelativeSpecifiers(text: string): string[] {
  const quoted = [...text.matchAll(RELATIVE)].map(([, , path]) => path);
  const referred = [...text.matchAll(REFERENCE)].map(([, , path]) => `./${path}`);
  return [...new Set([...quoted, ...referred])];
}

/** Rewrites each import to name its file exactly, for a bundler that doesn't know our resolution rules. */
export function withExactImports({ name, text }: { name: string; text: string }, lookup: Lookup): string {
  const top = "../".repeat(name.split("/").length - 1) || "./";
  return text.replace(RELATIVE, (whole, _quote, specifier: string) => {
    const path = resolveRelativePath(name, specifier);
    const file = path === undefined ? undefined : findImportedFile(path, "code", lookup).files.at(0);
    return file === undefined ? whole : JSON.stringify(top + file);
  });
}
