/**
 * The adapter for the course platform Moodle. Its download has only the newest attempts, and its grading worksheet (an
 * exported table) has their times.
 */
import type { Row } from "../../roster/table/sheet";
import {
  NO_ACCOUNT,
  type Platform,
  type PlatformTable,
  type SubmissionStatus,
  type Upload,
  participantNumberOf,
  type Recipient,
} from "../platform";
import { partsOfStatus, readStatus } from "../status";
import { openWorksheet } from "./worksheet";
import { keyOf, lookUpColumnName, remarkIn, type Column, type Meaning } from "../../roster/table/columns";
import { isSameName, normalizeTeamName } from "../../roster/spellings";

/**
 * Splits the owner of a folder in the download, such as `Ada Lovelace_40213`, into name and number. The default group
 * has no number.
 */
function ownerOf({ upload }: Recipient): { name: string; number: string } | undefined {
  const [, name, number = ""] = /^(.+?)(?:_0|_(\d+))?$/s.exec(upload?.owner ?? "") ?? [];
  return name === undefined ? undefined : { name, number };
}

/** Returns the owner of a student's folder, if that is her group. */
function groupOf(recipient: Recipient): ReturnType<typeof ownerOf> {
  const owner = ownerOf(recipient);
  if (owner === undefined || isSameName(owner.name, recipient.name)) return undefined;
  return [recipient.group, recipient.team].some((team) => normalizeTeamName(team) === normalizeTeamName(owner.name))
    ? owner
    : undefined;
}

/** Without the worksheet, her number comes from the download, if the folder there is named after her. */
function participantOf(recipient: Recipient): ReturnType<typeof ownerOf> {
  const { name, participant } = recipient;
  if (participant !== "") return { name, number: participantNumberOf(recipient) };
  const owner = ownerOf(recipient);
  return owner && isSameName(owner.name, name) ? { name, number: owner.number } : undefined;
}

/** Moodle splits a name at its underscores, and versions before 4.1 need the trailing one. */
function pathOf(name: string, number: string): string {
  const plain = name.replace(/[^\p{L}\p{M}\p{N}]+/gu, " ").trim();
  return `${plain.slice(0, 60) || "Participant"}_${number}_assignsubmission_file_/index.html`;
}

/**
 * Whether students submit in groups. Only such an assignment's worksheet has groups, unless the instructor has added
 * them.
 */
function isForGroups(recipients: readonly Recipient[]): boolean {
  const hasOwnFolder = (each: Recipient): boolean => ownerOf(each)?.number === participantNumberOf(each);
  const hasGroups = recipients.some(({ participant, group }) => participant !== "" && group !== "");
  return recipients.some(groupOf) || (hasGroups && !recipients.some(hasOwnFolder));
}

/**
 * Names the folders in the zip that returns the students' pages to Moodle as feedback files. Moodle looks a folder's
 * number up among the participants, but among the groups if students submit in groups
 * (mod/assign/feedback/file/importziplib.php).
 */
function feedbackPaths(recipients: readonly Recipient[]): (string | undefined)[] {
  const owners = recipients.map(isForGroups(recipients) ? groupOf : participantOf);
  return owners.map((owner) => (owner?.number ? pathOf(owner.name, owner.number) : undefined));
}

/** Moodle's names for a worksheet's first column. In some languages it is just `ID`. */
const IDENTIFIER = /^(identi\S+|codice identificativo|идентификатор)$/i;
/** Matches the first two headers of a worksheet whose other columns an instructor may have deleted. */
const WORKSHEET_START = /^(identifier,(full)?name|id,vollstandigername)\b/;
const WORKSHEET_ONLY = /^(gradecanbechanged|lastmodified(submission|grade)|feedbackcomments)$/;

/** In every language, a worksheet has two columns like `Last modified (submission)` and `Last modified (grade)`. */
function hasWorksheetTimes({ columns }: PlatformTable): boolean {
  const stems = columns
    .map(({ name }) => name.normalize("NFKC"))
    .filter((name) => /^\D+$/.test(remarkIn(name)))
    .map((name) => name.replace(/[([].*/s, ""))
    .filter((stem) => lookUpColumnName(stem) === undefined);
  return new Set(stems).size < stems.length;
}

/** Returns the column with Moodle's identifiers. It comes first in a worksheet, but an instructor may move it. */
function findParticipantColumn(table: PlatformTable): Column {
  const ids = table.columns.filter(({ meaning }) => meaning === "id");
  return ids.find(({ name }) => IDENTIFIER.test(name) || keyOf(name) === "id") ?? table.columns[0];
}

/**
 * Whether a table is Moodle's grading worksheet. A column's `meaning` is what the kit recognizes its header as, and
 * "most" is the maximum grade.
 */
function isWorksheet(table: PlatformTable): boolean {
  const { name, meaning } = findParticipantColumn(table);
  const has = (...meanings: Meaning[]): boolean => meanings.some((each) => table.columnsOf(each).length > 0);
  // The identifier's header is in a language that the kit doesn't know, so rely on the two "last modified" columns.
  if (meaning === undefined) return hasWorksheetTimes(table) && (has("grade", "status") || !has("name", "login"));
  // GitHub Classroom's roster also has a column named "identifier".
  if (table.columns.some((each) => keyOf(each.name).includes("github"))) return false;
  if (WORKSHEET_START.test(table.columns.map((each) => keyOf(each.name)).join())) return true;
  if (IDENTIFIER.test(name) && has("status", "grade")) return true;
  const hasOwnColumns = table.columns.some((each) => WORKSHEET_ONLY.test(keyOf(each.name))) || hasWorksheetTimes(table);
  return (IDENTIFIER.test(name) || keyOf(name) === "id") && (hasOwnColumns || has("most"));
}

/** Matches a folder such as `Ada Lovelace_40213_assignsubmission_file`, optionally followed by a file name. */
const NAME = /^(.+?)_assignsubmission_([a-z]+)_?(.*)$/s;

/** Detects an extension in a status, in any language. No other part has a date: lateness is a duration. */
const DATE = /\p{Nd}{4}|\p{Nd}:\p{Nd}{2}/u;

const REOPENED = /^(reopened|erneut geöffnet|wieder(er| ge)öffnet|r[ée]?-?ouvert|reab[i]?ert|riapert|heropend)/i;

function readName(name: string): [string, Upload][] {
  const [, owner, plugin, file] = NAME.exec(name) ?? [];
  return owner === undefined ? [] : [[name, { owner, file, isLate: false, order: 0, isText: plugin !== "file" }]];
}

function statusIn(table: PlatformTable, row: Row): SubmissionStatus | undefined {
  const column = table.columnsOf("status").at(0);
  if (column === undefined) return undefined;
  const text = table.peek(row, column);
  const status = readStatus(text);
  const isComplete = text !== "" && table.columnsOf("submitted").some((each) => /\d/.test(table.peek(row, each)));
  // In any language, the only part with a number, but no date, is the lateness.
  const isLate =
    status.isLate || (isComplete && partsOfStatus(text).some((part) => /\d/.test(part) && !DATE.test(part)));
  if (REOPENED.test(text)) return { hasSubmitted: false, isLate, reopenedOn: MOODLE };
  return { ...status, isLate, days: isComplete && !isLate ? 0 : status.days };
}

export const MOODLE: Platform = {
  name: "Moodle",
  names: {
    read: (names) => names.flatMap(readName),
    account: /_([1-9]\d*)$/,
    number: "participant",
    isUnmistakable: true,
  },
  table: {
    fits: isWorksheet,
    accountIn: (table, row) => ({ ...NO_ACCOUNT, participant: table.text(row, findParticipantColumn(table)) }),
    statusIn,
    extension: DATE,
    zoneNote: "Moodle writes the worksheet's times in the zone of your profile, which --time-zone must name.",
    hasOtherDates: true,
  },
  gradebook: { open: (table, column) => (table.platform === MOODLE ? openWorksheet(table, column) : undefined) },
  feedback: { zip: "moodle-feedback.zip", pathsOf: feedbackPaths },
  publishingSteps: ({ gradebook, feedback, pages }) => [
    gradebook &&
      `In the assignment's submissions, choose "Upload grading worksheet", and ${gradebook}. Tick "Allow updating records that have been modified more recently", or Moodle may skip students who have a grade. If attempts are granted automatically, each grade uses one up.`,
    feedback && `Choose "Upload feedback files in a zip", and ${feedback}.`,
    pages && `Attach each student's own page from ${pages} as a feedback file.`,
    'If the submissions are anonymous, choose "Reveal student identities". Until then, no grade reaches the gradebook.',
  ],
};
