/**
 * Parses the file names that Canvas gives to submissions. It also checks that they really are Canvas's, because a
 * course's own names, such as `lab_2_7001_ada.zip`, can fit the same pattern.
 */
import { groupsBy } from "../../../base/lists";
import { archiveEnding, withoutArchiveEnding } from "../../../submission/file-name";
import { isAssignmentName } from "../../submission-names";
import type { Classmates, Upload } from "../platform";

/** If a student uploads the same name again, Canvas appends `-1` to `-7`, and after that a UUID. */
export const VERSION_SUFFIX = /-(\d+|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})(?=(\.[a-z][a-z0-9]*)+$)/i;

/** Matches `lovelaceada_LATE_12345_67890_raft.ts`: the student, the user id, the attachment id and the file. */
const CANVAS = /^(?<who>.*?)_(?<late>LATE_)?(?<user>\d+)_(?<attachment>\d+)_(?<file>.+)$/s;
const CANVAS_LATE = /^(?<who>.*?)_(?<late>LATE_)(?<user>\d+)_(?<attachment>\d+)_(?<file>.+)$/s;
/** Matches `team_4_12345_67890_raft.ts`, where the team's name ends with a number. */
const CANVAS_NUMBERED = /^(?<who>.*?_\d+)_(?<user>\d+)_(?<attachment>\d+)_(?<file>.+)$/s;
/** `LATE_anon_k3ZpQ_67890_raft.ts`, from anonymous grading. */
const CANVAS_ANONYMOUS = /^(?<late>LATE_)?(?<who>anon)_(?<user>[A-Za-z0-9]{5})_(?<attachment>\d+)_(?<file>.+)$/s;
const CANVAS_TEXT = /^(?<late>LATE_)?(?<who>.+?)_(?:LATE_)?(?<user>\d+|(?<=anon_)\w{5})_(?<file>text|link)\.html$/s;

function parseWithPattern(pattern: RegExp, name: string): Upload | undefined {
  const groups = pattern.exec(name)?.groups as Partial<Record<string, string>> | undefined;
  if (groups === undefined) return undefined;
  const { who, late, user, attachment = "0", file = "" } = groups;
  const isText = pattern === CANVAS_TEXT;
  return {
    owner: `${who}_${user}`,
    file,
    isLate: late !== undefined,
    order: Number(attachment),
    isText,
  };
}

/**
 * Returns a name's possible parses. With three numbers in a row, one belongs either to the team's name or to the
 * file's.
 */
function possibleParses(name: string): Upload[] {
  const certain = parseWithPattern(CANVAS_ANONYMOUS, name) ?? parseWithPattern(CANVAS_LATE, name);
  if (certain !== undefined) return [certain];
  const plain = parseWithPattern(CANVAS, name);
  if (plain === undefined) return [parseWithPattern(CANVAS_TEXT, name) ?? []].flat();
  return /^\d+_./s.test(plain.file) ? [plain, parseWithPattern(CANVAS_NUMBERED, name)!] : [plain];
}

/**
 * Picks the parse whose attachment id is closer to the typical one in this download. If the download has no unambiguous
 * ids, a number of up to three digits is taken as part of the team's name.
 */
function pickLikelierParse([plain, numbered]: readonly Upload[], usualOrder: number | undefined): Upload {
  if (usualOrder === undefined) return /_\d{1,3}$/.test(plain.owner) && numbered.order > plain.order ? numbered : plain;
  const distance = ({ order }: Upload): number => Math.abs(Math.log((order + 1) / (usualOrder + 1)));
  return distance(numbered) < distance(plain) ? numbered : plain;
}

/** Parses the names that have Canvas's pattern, and skips all others. */
function parseNames(names: readonly string[]): [string, Upload][] {
  const all = names
    .map((name) => ({ name, readings: possibleParses(name) }))
    .filter(({ readings: parses }) => parses.length > 0);
  const orders = all.flatMap(({ readings: [{ order }, other] }) => (other === undefined && order > 0 ? [order] : []));
  const median = orders.sort((a, b) => a - b).at(orders.length >> 1);
  return all.map(({ name, readings: parses }) => [
    name,
    parses.length > 1 ? pickLikelierParse(parses, median) : parses[0],
  ]);
}

/** One student is unlikely to give archives more different names than this. */
const OWN_NAMES_MAX = 3;

/** Returns the students whose id or login stands where Canvas puts the attachment's number and the file's name. */
function studentsIn({ order, file }: Upload, classmates: Classmates): object[] {
  const stem = withoutArchiveEnding(file);
  return [...[String(order), ...stem.split(/[-_. ]/)].flatMap(classmates.byHandle), ...classmates.lookUp(stem)];
}

/**
 * Whether the uploads that Canvas's pattern gives to one user look like those of a class instead. For example, the
 * pattern reads `lab_2_7001_ada.zip` and `lab_2_7002_bob.zip` as two uploads by the user `lab_2`. The class list
 * decides if it can. Otherwise the user's name and the number of different archive names do.
 */
function isWholeClass(uploads: readonly Upload[], classmates: Classmates | undefined): boolean {
  const [{ owner }] = uploads;
  if (classmates !== undefined) {
    if (classmates.has(owner)) return false;
    if (new Set(uploads.flatMap((upload) => studentsIn(upload, classmates).slice(0, 1))).size > 1) return true;
  }
  const who = owner.replace(/(_\d+)+$/, "");
  if (/team|group|gruppe/i.test(who)) return false;
  if (isAssignmentName(who)) return true;
  const archivesAndFolders = uploads.filter(({ file }) => archiveEnding(file) !== undefined || !file.includes("."));
  const stems = new Set(archivesAndFolders.map(({ file }) => withoutArchiveEnding(file).replace(/-\d$/, "")));
  // A course's code, a lab's number or a year stands where Canvas has the user.
  const isCourse = /\d|^.{1,4}$/.test(who) || /_(\d{1,3}|20\d\d)$/.test(owner);
  return stems.size > (isCourse ? 1 : OWN_NAMES_MAX);
}

/** Canvas marks late and anonymous uploads unmistakably. Otherwise, the majority of the names decides. */
function isFromCanvas(uploads: readonly Upload[], classmates: Classmates | undefined): boolean {
  if (uploads.some(({ isLate, owner }) => isLate || owner.startsWith("anon_"))) return true;
  const nonCanvasGroups = groupsBy(uploads, ({ owner }) => owner).filter((own) => isWholeClass(own, classmates));
  return 2 * nonCanvasGroups.flat().length <= uploads.length;
}

export function parseCanvasNames(names: readonly string[], classmates: Classmates | undefined): [string, Upload][] {
  const parsed = parseNames(names);
  const uploads = parsed.map(([, upload]) => upload);
  return isFromCanvas(uploads, classmates) ? parsed : [];
}
