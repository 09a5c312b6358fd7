/**
 * When an instructor reopens a student's attempt on the platform, the next download lacks that student's work. This
 * adds the copy that was graded last, so that she keeps her grade.
 */
import { join } from "node:path";
import { KitError } from "../../base/fault";
import { byName } from "../../base/sort-by";
import { readStagedFiles, stageFiles } from "../candidate/stage";
import { folderName } from "../candidate/folder-name";
import { whyOpen, type Grade, type GradesFile } from "../result";
import type { ClassTable } from "../students/enrollment";
import { matchSubmission } from "../students/match/owners";
import type { HandedIn, Inventory } from "./handed-in";
import { byEntry } from "./ledger";
import { accountIn } from "../platforms/platforms";
import type { Platform } from "../platforms/platform";

export interface LastGrading {
  folder: string;
  graded: GradesFile | undefined;
  /** A temporary folder for copies of the files, because the graded ones are about to be replaced. */
  scratch: string;
}

const REOPENED_REASON = "Its attempt was reopened, so the files that were graded last still count.";

export function withReopened(inventory: Inventory, { students, directory }: ClassTable, last: LastGrading): Inventory {
  const platform = students.find(({ status }) => status?.reopenedOn)?.status!.reopenedOn;
  if (platform === undefined) return inventory;
  const present = new Set(inventory.submissions.map(({ name }) => accountIn(name, platform) ?? name));
  const reopenedSubmissions = students
    .filter(({ status }) => status?.reopenedOn)
    .flatMap((student) =>
      // She may have changed her team since.
      student.row.submissions.filter(
        ({ name, matchedBy }) =>
          matchedBy === "match" || matchSubmission(directory, name, { platform }).owners.includes(student),
      ),
    );
  const copies = (last.graded?.grades ?? [])
    .filter(
      ({ submission }) =>
        !present.has(accountIn(submission, platform) ?? submission) &&
        reopenedSubmissions.some(({ name }) => name === submission),
    )
    .flatMap((grade) => restoreGradedCopy(grade, platform, last));
  const rows = copies.map(({ name, open }) => ({
    // Keep the entry's old name, because it determines where the student's feedback page is uploaded.
    entry: last.graded?.ledger?.find(({ submission }) => submission === name)?.entry ?? name,
    state: open ? ("open" as const) : ("graded" as const),
    submission: name,
    reason: open ?? REOPENED_REASON,
  }));
  return {
    ...inventory,
    submissions: [...inventory.submissions, ...copies].sort(byName),
    rows: [...inventory.rows, ...rows].sort(byEntry),
  };
}

/** Without an intact copy, the submission counts as lost. */
function restoreGradedCopy(grade: Grade, platform: Platform, { folder, scratch }: LastGrading): HandedIn[] {
  const { submission: name, submissionHash: hash, labs } = grade;
  const path = join(scratch, "reopened", folderName(name));
  try {
    stageFiles(readStagedFiles({ impl: join(folder, "submissions", folderName(name)), hash }), path);
  } catch (error) {
    if (error instanceof KitError) return [];
    throw error;
  }
  const isOpen = whyOpen(grade) !== undefined || labs.some(({ isByHand }) => isByHand);
  const open = isOpen
    ? "Its last attempt couldn't be graded, and was reopened. Wait for the new one, or enter a total in adjustments.csv."
    : undefined;
  return [{ name, path, platform, isLate: false, open, openKind: open && "unreadable" }];
}
