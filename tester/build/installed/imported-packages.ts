/**
 * The files of the npm packages that a course's tests import. They are bundled into the course's kit, so its hash must
 * cover them. Only a build can tell which they are, and the course's cache remembers that.
 */
import { join, resolve } from "node:path";
import type { Metafile } from "esbuild";
import { unique } from "../../base/lists";
import { isFile } from "../../base/disk";
import { BUILT } from "../../base/outputs";
import { packagePath } from "../../base/packages";
import { isWithin } from "../../base/real-path";
import { readTextOrEmpty } from "../../base/read-text";

/** The file of a course's kit that lists them, as absolute paths on a line each. */
export const IMPORTED_PACKAGES = `${BUILT}/imported-packages.txt`;

/** Returns the package.json by which an import was found. A package manager may change only where its folder leads. */
function manifestOf(imported: string, importer: string): string[] {
  const name = /^(@[^/]+\/)?[^./][^/]*/.exec(imported)?.[0];
  const folder = name && packagePath(name, resolve(importer, ".."));
  return folder ? [join(folder, "package.json")] : [];
}

/** Returns the files outside the kit in `root` that a bundle was made from. */
export function listImportedFiles(root: string, { inputs }: Metafile): string[] {
  const files = Object.entries(inputs).flatMap(([path, { imports }]) => {
    const bundled = imports.filter(({ external }) => !external);
    return [resolve(root, path), ...bundled.flatMap(({ original = "" }) => manifestOf(original, resolve(root, path)))];
  });
  return unique(files).filter((file) => !file.startsWith(root) && isFile(file) && !isWithin(root, file));
}

export function readImportedFiles(kit: string): string[] {
  return readTextOrEmpty(kit, IMPORTED_PACKAGES).split("\n").filter(Boolean);
}
