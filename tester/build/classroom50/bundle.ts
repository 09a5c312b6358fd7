/**
 * Generates the grader for Classroom 50. The Docker image must be public, so like a handout it contains only the public
 * tests.
 *
 * Deleting hidden tests in a Dockerfile would leave their names in the settings, and their text in a layer.
 * `.dockerignore` lists what an image may have, so a new folder stays out.
 */
import { basename } from "node:path";
import { outputsOf } from "../../base/outputs";
import { projectRoot } from "../../base/kit-root";
import { readUnixText } from "../../base/read-text";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import { bundleInMemory, shippedPath } from "../bundling";
import type { Release } from "../course-sources/release";
import { checkRelease } from "../give-away/check-release";
import { insideFiles } from "../inside-files";
import { graderManifests } from "../runtime-lock";
import { versionFiles } from "../version-files";

const DOCKERFILE = "tester/build/classroom50/Dockerfile";
const AUTOGRADER = "docs/instructors/recipes/classroom50-autograder.py";

/** Returns the Docker build context of an image without hidden tests. @throws UsageError if it has a solution */
export async function buildPublicImageFiles(release: Release): Promise<Map<string, string>> {
  await checkRelease(release);
  const readReleaseFile = (path: string): string => readUnixText(release.root, path);
  // Build again, because the kit's own build includes all lab parts and the hidden tests.
  const built = await bundleInMemory(
    release.root,
    outputsOf("gradescope"),
    { plugins: [release.plugin] },
    release.parts,
  );
  const kit = [
    ...built.map(({ path, text }) => [shippedPath(basename(path)), text]),
    ...["LICENSE", ...DECLARATIONS, ...insideFiles(release.root)].map((path) => [path, readReleaseFile(path)]),
    ...Object.entries(graderManifests(release.root)),
    ...versionFiles(projectRoot(), release.root),
  ];
  return new Map(kit.map(([path, text]) => [`kit/${path}`, text])).set("Dockerfile", readReleaseFile(DOCKERFILE));
}

/**
 * Returns the files of the Docker build context, and the assignment's script.
 *
 * @param args the arguments of `raftlab grade-one`, without the submission's folder and the output files
 */
export async function buildClassroom50Files(release: Release, args: readonly string[]): Promise<Map<string, string>> {
  const options = [...args, "--write", "classroom50=result.json"].map((word) => JSON.stringify(word)).join(", ");
  const script = readUnixText(release.root, AUTOGRADER).replace(/^options = .*$/m, () => `options = [${options}]`);
  return (await buildPublicImageFiles(release)).set("autograder.py", script);
}
