/**
 * Selects the files of a Go release for a Gradescope bundle, so that the image grades with the instructor's version of
 * Go.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { UsageError } from "../base/usage-error";
import type { Language } from "../submission/language";

const TOOLS = "pkg/tool/linux_amd64";

/** The programs that a build needs. */
export const GO_PROGRAMS = ["bin/go", ...["asm", "compile", "link"].map((name) => `${TOOLS}/${name}`)];

/** Excludes Go's own tests and the sources of its commands. */
const EXCLUDED = /^src\/cmd$|\/testdata$|_test\.go$|\.(syso|bash|bat|rc)$/;

function filesBelow(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    return EXCLUDED.test(path) ? [] : entry.isDirectory() ? filesBelow(root, path) : [path];
  });
}

/** @throws UsageError if `root` isn't a Go release for Gradescope's machines */
export function readGoRelease(root: string): ReturnType<Language["release"]> {
  const named = ["LICENSE", "VERSION", "go.env", ...GO_PROGRAMS];
  const missing = [...named, "src", "pkg/include"].find((path) => !existsSync(join(root, path)));
  if (missing !== undefined)
    throw new UsageError(`${root} has no ${missing}. --go needs an unpacked Go release for Linux on x86-64.`);
  const paths = [...named, ...filesBelow(root, "pkg/include"), ...filesBelow(root, "src")];
  const [version] = readFileSync(join(root, "VERSION"), "utf8").split("\n");
  return { files: paths.map((path) => [path, readFileSync(join(root, path))]), license: licenseOf(root), version };
}

/** Returns Go's license and patent grant. The packages in `src/vendor` include their own license files. */
function licenseOf(root: string): string {
  const files = ["LICENSE", "PATENTS"].map((name) => join(root, name)).filter((file) => existsSync(file));
  return files.map((file) => readFileSync(file, "utf8")).join("\n");
}
