/** What sources import, file by file, down to packages. */
import { readFileSync, statSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, join, posix } from "node:path";
import ts from "typescript";

/** What a text imports: import and export statements, import(), require(), `import("x")` types. */
export function importsOf(text: string): string[] {
  const found = ts.preProcessFile(text, true, true).importedFiles.map(({ fileName }) => fileName);
  return [...new Set(found)];
}

/** The name under which labs import the kit itself. */
const KIT = "raftlab/kit";

function isOwn(imported: string): boolean {
  return imported.startsWith(".") || imported === KIT;
}

/** The file of the kit that an import of its own means. */
function importedFile(root: string, importer: string, imported: string): string {
  if (imported === KIT) return "tester/kit.ts";
  const path = posix.join(dirname(importer), imported);
  const found = [path, `${path}.ts`, `${path}.d.ts`].find((each) =>
    statSync(join(root, each), { throwIfNoEntry: false })?.isFile(),
  );
  if (found === undefined) throw new Error(`${importer} imports ${imported}, which is not there`);
  return found;
}

function importsIn(root: string, file: string): string[] {
  return file.endsWith(".ts") ? importsOf(readFileSync(join(root, file), "utf8")) : [];
}

/** `files`, and all files of the kit that these import, directly or not. */
export function closureOf(root: string, files: readonly string[]): Set<string> {
  const reached = new Set<string>();
  const visit = (file: string): void => {
    if (reached.has(file)) return;
    reached.add(file);
    const imported = importsIn(root, file).filter(isOwn);
    for (const each of imported) visit(importedFile(root, file, each));
  };
  files.forEach(visit);
  return reached;
}

/** The packages that these files import, by name: `@noble/hashes` for `@noble/hashes/blake3`. */
export function packagesIn(root: string, files: Iterable<string>): Set<string> {
  const imports = [...files].flatMap((file) => importsIn(root, file));
  const paths = imports.filter((each) => !isOwn(each) && !isBuiltin(each));
  return new Set(paths.map((path) => path.split("/", path.startsWith("@") ? 2 : 1).join("/")));
}
