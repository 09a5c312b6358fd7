/** Which file an import means. The compiler, the type check and the choice of a submission's files all ask here. */
import { folded } from "./file-name";

/** Returns the files whose paths differ from this one at most in letter case. Paths are relative to the submission. */
export type Lookup = (path: string) => readonly string[];

/** Who asks: the compiler wants code, and the type check prefers a `.d.ts` file to the JavaScript beside it. */
export type Wanted = "code" | "types";

/** The endings of files that can be imported. */
export const IMPORTABLE = /\.(m?[jt]s|json)$/i;

/** The endings that an import may leave out, in the order in which they are tried. */
const ENDINGS: Readonly<Record<Wanted, readonly string[]>> = {
  code: [".ts", ".mts", ".js", ".mjs", ".json"],
  types: [".ts", ".mts", ".d.ts", ".js", ".mjs", ".json"],
};

/**
 * Where a relative import leads within a submission's folder: `log/a.ts` means `entry.ts` by `"../entry.ts"`. A path to a
 * folder ends in a slash, and the top is `""`. `undefined` for a path that leads out of the folder at any point, even if it
 * comes back: what the folder is called, and what lies beside it, differs from place to place.
 * @param importer relative to the folder, with slashes; `""` for the kit's own entry
 */
export function ownPath(importer: string, specifier: string): string | undefined {
  const steps = specifier.split(/[/\\]/);
  if (steps[0] !== "." && steps[0] !== "..") return undefined;
  const path = importer.split("/").slice(0, -1);
  for (const step of steps) {
    if (step === ".." && path.pop() === undefined) return undefined;
    if (!isNameless(step)) path.push(step);
  }
  return (isNameless(steps.at(-1)!) ? [...path, ""] : path).join("/");
}

function isNameless(step: string): boolean {
  return step === "" || step === "." || step === "..";
}

/** The files that a path may mean, the likeliest first. As for TypeScript, `x.js` means `x.ts` if both are there. */
function candidatesFor(path: string, wanted: Wanted): string[] {
  const withEndings = (stem: string): string[] => ENDINGS[wanted].map((ending) => stem + ending);
  if (path === "" || path.endsWith("/")) return withEndings(`${path}index`);
  const sourceEndings = wanted === "code" ? [".$1ts"] : [".$1ts", ".d.$1ts"];
  const sources = sourceEndings.map((ending) => path.replace(/\.(m?)js$/i, ending));
  const asWritten = IMPORTABLE.test(path) ? [...sources, path] : [];
  return [...asWritten, ...withEndings(path), ...withEndings(`${path}/index`)];
}

/** What an import means. */
export interface Meant {
  /** One file; several if they differ only in letter case, and none has the import's own spelling. */
  files: readonly string[];
  /** The import spells the file's name in another letter case. */
  isInOtherCase: boolean;
}

/** Finds the file behind a path of {@link ownPath}: as it is spelled, or else in another letter case, as on Windows and macOS. */
export function meantBy(path: string, wanted: Wanted, lookup: Lookup): Meant {
  const found = candidatesFor(path.normalize("NFC"), wanted).map((name) => ({ name, files: lookup(name) }));
  const exact = found.find(({ name, files }) => files.includes(name));
  if (exact !== undefined) return { files: [exact.name], isInOtherCase: false };
  const files = found.find((each) => each.files.length > 0)?.files ?? [];
  return { files, isInOtherCase: files.length > 0 };
}

/** Looks among files of which no two differ only in letter case. */
export function lookupAmong(files: readonly { name: string }[]): Lookup {
  const names = new Map(files.map(({ name }) => [folded(name), [name]]));
  return (path) => names.get(folded(path)) ?? [];
}

/** A path in quotes that begins with `./` or `../`, or is one of `.` and `..`. */
const RELATIVE = /(["'`])(\.\.?(?:[/\\](?:(?!\1).){0,200})?)\1/g;
const REFERENCE = /^[ \t\ufeff]*\/\/\/\s*<reference\s+path\s*=\s*(["'])(.{1,200}?)\1/gm;

/**
 * Everything in a source that may be a relative import. It doesn't parse the source, as no parser of TypeScript is quick to
 * load. So it also finds a path in a comment: that takes a file too many, which harms nobody.
 */
export function specifiersIn(text: string): string[] {
  const quoted = [...text.matchAll(RELATIVE)].map(([, , path]) => path);
  const referred = [...text.matchAll(REFERENCE)].map(([, , path]) => `./${path}`);
  return [...new Set([...quoted, ...referred])];
}

/** A source in which each import names its file exactly, for a bundler that doesn't know our rules. */
export function withExactImports({ name, text }: { name: string; text: string }, lookup: Lookup): string {
  const top = "../".repeat(name.split("/").length - 1) || "./";
  return text.replace(RELATIVE, (whole, _quote, specifier: string) => {
    const path = ownPath(name, specifier);
    const file = path === undefined ? undefined : meantBy(path, "code", lookup).files.at(0);
    return file === undefined ? whole : JSON.stringify(top + file);
  });
}

/** What the compiler and the type check say of an import of the kit, which an editor may well have suggested. */
export const IMPORTS_THE_KIT = `imports "raftlab/kit", which is for tests; a submission may import only "raftlab" and its own files`;
