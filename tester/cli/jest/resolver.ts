/** Makes jest resolve the relative imports of a student's code and tests as the grader does. */
import { readdirSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";
import { foldName } from "../../submission/file-name";
import { findImportedFile } from "../../submission/imports";

interface ResolverOptions {
  /** The folder of the importing file. */
  basedir: string;
  rootDir?: string;
  defaultResolver: (specifier: string, options: ResolverOptions) => string;
}

/** Returns the files with this path, ignoring the case of the file's own name. */
function filesNamed(path: string): string[] {
  try {
    const items = readdirSync(dirname(path), { withFileTypes: true });
    const files = items.filter((item) => item.isFile() && foldName(item.name) === foldName(basename(path)));
    return files.map(({ name }) => path.slice(0, -basename(path).length) + name);
  } catch {
    return []; // There is no such folder.
  }
}

/** The function that jest calls to resolve an import. Jest requires this name. */
export function sync(specifier: string, options: ResolverOptions): string {
  const { basedir, rootDir = "", defaultResolver } = options;
  const isStudentCode = ["starter", "my-tests"].some((name) => `${basedir}${sep}`.startsWith(join(rootDir, name, sep)));
  const isRelative = /^\.\.?(\/|$)/.test(specifier);
  const [file] =
    isStudentCode && isRelative ? findImportedFile(resolve(basedir, specifier), "code", filesNamed).files : [];
  return defaultResolver(file ?? specifier, options);
}
