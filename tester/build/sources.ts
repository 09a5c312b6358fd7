/** Finds the files and packages that source files import. */
import { isBuiltin } from "node:module";
import { join, posix } from "node:path";
import { unique } from "../base/lists";
import { isFile } from "../base/disk";
import { UsageError } from "../base/usage-error";
import { isSecret, describeSecretImport } from "./course-sources/lab-files";
import { readText } from "../base/read-text";
import { loadTypeScript } from "./load-typescript";
import { Precomputed } from "./precomputed";

const scanned = new Precomputed<readonly string[]>("imports");

/** Returns a source's imports, from import and export statements, import(), require() and `import("x")` types. */
export function importsOf(text: string): string[] {
  const found =
    scanned.get(text) ??
    loadTypeScript()
      .preProcessFile(text, true, true)
      .importedFiles.map(({ fileName }) => fileName);
  return unique(scanned.set(text, found));
}

const KIT = "raftlab/kit";

function isOwn(imported: string): boolean {
  return imported.startsWith(".") || imported === KIT;
}

function importedFile(root: string, importer: string, imported: string): string {
  if (imported === KIT) return "tester/kit.ts";
  const path = posix.join(posix.dirname(importer), imported);
  const found = [path, `${path.replace(/\.js$/, "")}.ts`, `${path}.d.ts`, `${path}/index.ts`].find((each) =>
    isFile(join(root, each)),
  );
  if (found === undefined) throw new UsageError(`${importer} imports ${imported}, which doesn't exist.`);
  return found;
}

type SourceTexts = ReadonlyMap<string, string>;

function importsIn(root: string, file: string, texts?: SourceTexts): string[] {
  return file.endsWith(".ts") ? importsOf(texts?.get(file) ?? readText(root, file)) : [];
}

/**
 * Returns `files`, and all files of the kit that they import directly or indirectly.
 *
 * @param texts replacement contents, keyed by path
 * @param within path prefixes; files without one are neither returned nor read
 * @throws UsageError if a file outside `hidden/` imports from there, even if it imports only a type
 */
export function collectImportClosure(
  root: string,
  files: readonly string[],
  texts?: SourceTexts,
  within: readonly string[] = [""],
): Set<string> {
  const reached = new Set<string>();
  const visit = (file: string): void => {
    if (reached.has(file) || !within.some((prefix) => file.startsWith(prefix))) return;
    reached.add(file);
    for (const each of importsIn(root, file, texts).filter(isOwn)) {
      const imported = importedFile(root, file, each);
      if (isSecret(imported) && !isSecret(file)) throw new UsageError(describeSecretImport(file, imported));
      visit(imported);
    }
  };
  files.forEach(visit);
  return reached;
}

/** Returns the names of the packages that these files import, such as `@noble/hashes` for `@noble/hashes/blake3`. */
export function packagesIn(root: string, files: Iterable<string>): Set<string> {
  const imports = [...files].flatMap((file) => importsIn(root, file));
  const paths = imports.filter((each) => !isOwn(each) && !isBuiltin(each));
  return new Set(paths.map((path) => path.split("/", path.startsWith("@") ? 2 : 1).join("/")));
}
