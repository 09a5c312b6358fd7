/**
 * Names the folders in the zip that returns the students' pages to Moodle as feedback files. Moodle looks a folder's
 * number up among the participants, but among the groups if students submit in groups
 * (mod/assign/feedback/file/importziplib.php).
 */
import { isSameName, normalizeTeamName } from "../../roster/spellings";
import { participantNumberOf, type Recipient } from "../platform";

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

export function feedbackPaths(recipients: readonly Recipient[]): (string | undefined)[] {
  const owners = recipients.map(isForGroups(recipients) ? groupOf : participantOf);
  return owners.map((owner) => (owner?.number ? pathOf(owner.name, owner.number) : undefined));
}
