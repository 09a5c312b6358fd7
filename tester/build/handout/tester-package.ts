/**
 * Packs the students' tester as one npm tarball. Its files have no timestamps, so the same kit always gives the same
 * bytes.
 *
 * The tester's sources would bury the students' few files, and make a class merge hundreds at each update. So the
 * tarball has built files and declarations. A handout's tests in labs/ are copies to read, because running them would
 * need a build.
 */
import { basename } from "node:path";
import { formatJsonFile } from "../../base/text/json";
import { outputsOf, packagesFor } from "../../base/outputs";
import { readFiles } from "../../base/read-text";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import { bundleInMemory, shippedPath } from "../bundling";
import type { Release } from "../course-sources/release";
import { insideFiles } from "../inside-files";
import { LAUNCHER } from "../launcher";
import { kitLock, kitManifest, versionsOf } from "../runtime-lock";
import { packageTarball } from "../tarball";
import { generateDeclarations } from "./declarations";
import { withShortPaths } from "./module-paths";
import { DESCRIPTION } from "./selection";

export interface TesterPackage {
  fileName: string;
  bytes: Buffer;
  /** The package's package.json. */
  manifest: string;
  /** The package's entry in a lock file. */
  locked: { dependencies: Readonly<Record<string, string>> };
}

export async function buildTesterPackage(release: Release): Promise<TesterPackage> {
  const { root } = release;
  const { version, license, engines, bin, exports: all } = kitManifest(root);
  const dependencies = versionsOf(packagesFor("package"), kitLock(root));
  const exports = { ".": all["."], "./package.json": "./package.json" };
  const locked = { name: "raftlab", version, license, dependencies, bin, engines };
  const manifest = formatJsonFile({ ...locked, description: DESCRIPTION, exports });
  // Build again, because the kit's own build includes all lab parts and the hidden tests.
  const built = await bundleInMemory(root, outputsOf("package"), { plugins: [release.plugin] }, release.parts);
  const copied = ["LICENSE", LAUNCHER, ...DECLARATIONS, ...insideFiles(root)];
  const bytes = packageTarball([
    ["package.json", manifest],
    ...readFiles(root, copied),
    ...generateDeclarations(root),
    ...built.map(({ path, text }) => [shippedPath(basename(path)), withShortPaths(text)] as const),
  ]);
  return { fileName: `raftlab-${version}.tgz`, bytes, manifest, locked };
}
