/** Names the files that students don't get because no lab part declares them, such as a spare solution or notes. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { without } from "../../base/lists";
import { projectRoot } from "../../base/kit-root";
import { line, shownLine, type Shown } from "../../base/text/shown";
import { labNames } from "../../course/registry";
import { isSecret } from "../course-sources/lab-files";
import { listFiles } from "../course-sources/list-files";
import { CODE } from "../course-sources/lab-source";
import type { Release } from "../course-sources/release";
import { FILES_WITH_TESTER_PATHS } from "./selection";
import { isInLaterPart, listLabSources, listLinkedFiles, listStarter, READING_FOLDERS } from "./readings";
import { isWithheld } from "./starter";

/** Whether it is code that only jest runs, or that later parts or hidden tests may share. */
function isOtherCode({ labs }: Release, path: string): boolean {
  if (!path.startsWith("labs/") || !CODE.test(path)) return false;
  return /\.(test|fixture)\.ts$/.test(path) || !labs.includes(path.split("/")[1]);
}

/** Returns the manual's pages that some lab part links to. Those of a later part are released with it. */
function listLinkedPages(release: Release): string[] {
  return listLinkedFiles({ ...release, labs: labNames() }).filter((path) => path.startsWith("docs/"));
}

/** Returns the course's own files that lie among the released ones, and that nothing declares, imports or links to. */
export function findUndeclared(release: Release): string[] {
  const linked = [...listLinkedFiles(release), ...listLinkedPages(release)];
  const used = [...linked, ...listLabSources(release), ...listStarter(release), ...FILES_WITH_TESTER_PATHS];
  return READING_FOLDERS.flatMap((folder) => listFiles(release.root, folder))
    .filter((path) => !used.includes(path) && existsSync(join(projectRoot(), path)) && !isSecret(path))
    .filter((path) => !isInLaterPart(release, path) && !isWithheld(release, path) && !isOtherCode(release, path));
}

/** @param released those of them that an earlier run has written to `folder` */
export function describeUndeclared(paths: readonly string[], released: readonly string[], folder: string): Shown[] {
  const rows = (some: readonly string[]): Shown[] => some.map((path) => line`  ${shownLine(path)}`);
  const left = without(paths, released);
  const leftOut = [
    line`Left out, because no lab part uses them:`,
    ...rows(left),
    line`To include one, link to it from a lab's README.md, or import it.`,
  ];
  const staying = [
    line`No lab part uses these files, but they stay as they were released:`,
    ...rows(released),
    line`To withdraw one, delete it from ${shownLine(folder)}.`,
  ];
  return [...(left.length > 0 ? leftOut : []), ...(released.length > 0 ? staying : [])];
}
