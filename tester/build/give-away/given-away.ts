/**
 * Decides what the setting `givenAway` covers in a release. A lab part's solution is handed out with a later part, so
 * last term's setting can't publish it with the part itself.
 */
import { joinShown, line, shownLine, type Shown } from "../../base/text/shown";
import type { FolderContents } from "../../base/written-folder";
import { isLab, protocolOfLab } from "../../course/registry";
import { courseSettings } from "../../grade/settings";
import type { Release } from "../course-sources/release";
import { protocolIn, withDependencies } from "../handout/starter";
import { listGapFiles } from "./gaps";
import { isOurStarter } from "./our-starter";
import { selectImported } from "./programs";

export type ReleasedParts = Pick<Release, "root" | "labs">;

/** Whether a released part builds on `part`, or has a higher number on the same protocol. */
function hasLaterPart(release: ReleasedParts, part: string): boolean {
  return release.labs.some((lab) => {
    const protocol = protocolIn(release, lab);
    const buildsOnIt = lab !== part && withDependencies([lab], protocol).includes(part);
    const hasHigherNumber = lab > part && parseInt(lab) >= parseInt(part);
    return buildsOnIt || (hasHigherNumber && protocol === protocolOfLab(part));
  });
}

/** Returns the lab parts that the release may solve, and the single tests that it may pass. */
export function listGivenAway(release: ReleasedParts): string[] {
  return (courseSettings().givenAway ?? []).filter((name) => !isLab(name) || hasLaterPart(release, name));
}

/** Returns the course's starter files that hold what it gives away, with those that they import. */
export function listGivenAwayFiles(release: ReleasedParts, files: FolderContents): string[] {
  const given = listGivenAway(release);
  const solved = listGapFiles().flatMap(({ path, labs }) => (labs.some((lab) => given.includes(lab)) ? path : []));
  return [...selectImported(files, solved)].flatMap(([path, bytes]) => (isOurStarter(bytes) ? [] : path));
}

export function describeGivenAway(release: ReleasedParts): Shown[] {
  const given = listGivenAway(release).map(shownLine);
  return given.length === 0 ? [] : [line`Given away, as givenAway allows: the solution of ${joinShown(given, ", ")}.`];
}
