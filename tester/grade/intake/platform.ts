/**
 * Decides how to read the names of a download. Only Canvas is in doubt, because `lab_2_7001_ada.zip` fits its pattern
 * too.
 */
import { groupBy } from "../../base/group-by";
import { archiveEnding, withoutArchiveEnding } from "../../submission/file-name";
import type { Directory, KnownStudent } from "../students/match/directory";
import { isAssignmentName, matchOf } from "../students/match/owners";
import { blackboardNames } from "./blackboard-names";
import { brightspaceNames } from "./brightspace-names";
import { platformNames, type PlatformName } from "./platform-name";

/** One student is unlikely to give archives more different names than this. */
const OWN_NAMES_MAX = 3;

/** Returns the students whose id or login stands where Canvas puts the attachment's number and the file's name. */
function studentsIn({ order, file }: PlatformName, roster: Directory<KnownStudent>): KnownStudent[] {
  const stem = withoutArchiveEnding(file);
  return [...[String(order), ...stem.split(/[-_. ]/)].flatMap(roster.byHandle), ...roster.lookUp(stem)];
}

/** Whether the uploads that Canvas's pattern gives to one user look like those of a class instead. */
function isWholeClass(uploads: readonly PlatformName[], roster: Directory<KnownStudent> | undefined): boolean {
  const [{ owner }] = uploads;
  if (roster !== undefined) {
    if (matchOf(roster, owner, { platform: "Canvas" }).owners.length > 0) return false;
    if (new Set(uploads.flatMap((upload) => studentsIn(upload, roster).slice(0, 1))).size > 1) return true;
  }
  const who = owner.replace(/(_\d+)+$/, "");
  if (/team|group|gruppe/i.test(who)) return false;
  if (isAssignmentName(who)) return true;
  const wholes = uploads.filter(({ file }) => archiveEnding(file) !== undefined || !file.includes("."));
  const stems = new Set(wholes.map(({ file }) => withoutArchiveEnding(file).replace(/-\d$/, "")));
  // A course's code, a lab's number or a year stands where Canvas has the user.
  const isCourse = /\d|^.{1,4}$/.test(who) || /_(\d{1,3}|20\d\d)$/.test(owner);
  return stems.size > (isCourse ? 1 : OWN_NAMES_MAX);
}

/** Canvas marks late and anonymous uploads unmistakably. Otherwise, the majority of the names decides. */
function isFromCanvas(uploads: readonly PlatformName[], roster: Directory<KnownStudent> | undefined): boolean {
  if (uploads.some(({ isLate, owner }) => isLate || owner.startsWith("anon_"))) return true;
  const against = [...groupBy(uploads, ({ owner }) => owner).values()].filter((own) => isWholeClass(own, roster));
  return 2 * against.flat().length <= uploads.length;
}

/**
 * Returns what the platform says in each name. It omits the other names, such as a folder that the instructor added.
 */
export function readNames(
  names: readonly string[],
  roster: Directory<KnownStudent> | undefined,
): ReadonlyMap<string, PlatformName> {
  const dated = new Map([...blackboardNames(names), ...brightspaceNames(names)]);
  const others = [...platformNames(names.filter((name) => !dated.has(name)))];
  const canvas = others.map(([, read]) => read).filter(({ platform }) => platform === "Canvas");
  const isCanvas = isFromCanvas(canvas, roster);
  return new Map([...dated, ...others.filter(([, { platform }]) => isCanvas || platform !== "Canvas")]);
}
