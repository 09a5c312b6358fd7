/**
 * Decides which attempt of one student or team is graded. It is the newest that may hold code. If that one is
 * unreadable or ambiguous, the submission is open (the instructor must decide), because an older attempt never stands
 * in for it.
 */
import { listFew } from "../../base/text/few";
import { isEntryFile } from "../../submission/take";
import { createLookup, findImportedFile, resolveRelativePath, findRelativeSpecifiers } from "../../submission/imports";
import { archiveEnding, isTestFile, showName } from "../../submission/file-name";
import { languageOfFile } from "../../submission/languages";
import { findFirstWithSameFiles, groupIntoAttempts, isLooseDocument, type Attempt } from "./attempts";
import type { DownloadEntry } from "./download";
import type { LedgerRow } from "../result";
import type { OpenKind } from "../candidate/staged-submission";
import { mainFileOf } from "../candidate/rivals";
import { hashOf, objectionToSoleUpload, type SubmittedFile } from "../candidate/submission";
import { objectionToSkipped } from "./skipped-files";

const NAMES_SHOWN = 6;

export interface ChosenAttempt {
  attempt: Attempt;
  /** The attempt whose time counts, because the graded files haven't changed since. */
  first: Attempt;
  /** Why the attempt can't be graded yet, and how to settle that. */
  open: string | undefined;
  openKind: OpenKind | undefined;
  /** One row for each entry. */
  rows: Omit<LedgerRow, "submission">[];
}

function namesOf(attempts: readonly Attempt[]): string {
  return listFew(
    attempts.flatMap(({ entries }) => entries.map(({ name }) => showName(name))),
    NAMES_SHOWN,
  );
}

/**
 * Returns a file of an older attempt that the newest one needs and lacks, as when a student uploads only what has
 * changed.
 */
function findFileLeftBehind(
  { entries, contents: { files } }: Attempt,
  { contents: older }: Attempt,
): string | undefined {
  if (mainFileOf(files) === undefined && mainFileOf(older.files) !== undefined) return mainFileOf(older.files)!.name;

  const newestFiles = createLookup(files);
  const olderFiles = createLookup(older.files);
  const imported = files.flatMap(({ name, text }) =>
    findRelativeSpecifiers(text).flatMap((each) => resolveRelativePath(name, each) ?? []),
  );
  const services = older.files.map(({ name }) => name).filter(isEntryFile);
  const lacking = [...imported, ...services].filter(
    (each) => findImportedFile(each, "code", newestFiles).files.length === 0,
  );
  const isArchive = entries.some(({ name }) => archiveEnding(name) !== undefined);
  const neededFile = lacking.flatMap((each) => findImportedFile(each, "code", olderFiles).files).at(0);
  return neededFile ?? (isArchive ? undefined : missingFromPackage(files, older.files));
}

/** Returns a file that is empty now, but wasn't in an older attempt. An upload that breaks off leaves one. */
function findEmptiedFile({ contents: { files } }: Attempt, older: readonly Attempt[]): string | undefined {
  const filled = older.flatMap(({ contents }) => contents.files.filter(({ text }) => text.trim() !== ""));
  return files.find(({ name, text }) => text.trim() === "" && filled.some((each) => each.name === name))?.name;
}

/** The files of a package don't import each other, so an upload of only some of them may need the rest. */
function missingFromPackage(files: readonly SubmittedFile[], older: readonly SubmittedFile[]): string | undefined {
  const [now, before] = [files, older].map((all) =>
    all.map(({ name }) => name).filter((name) => languageOfFile(name) && !isTestFile(name)),
  );
  const isPart = now.length > 0 && now.every((name) => before.includes(name));
  return isPart ? before.find((name) => !now.includes(name)) : undefined;
}

/**
 * Returns why the newest attempt can't be graded, and how to settle that. If it is the only one and plainly has no
 * source file, it earns 0 instead.
 */
function whyUngradable(newest: Attempt, older: readonly Attempt[]): string | undefined {
  const { problem, instead, fault, doubt } = newest.contents;
  // An error of the machine isn't a question for the instructor. Grading reports it, and the next command retries.
  if (fault !== undefined) return undefined;
  // A download may have only the last attempt, so a report that was handed in afterward hides the code.
  if (instead === "documents" && newest.entries.every(isLooseDocument))
    return describeProblemAndRemedy(newest, "It isn't code, but the platform may have an earlier attempt.");
  if (instead === "documents" && newest.entries[0].alias !== undefined)
    return `${namesOf([newest])}: It isn't code, so it may be the wrong file. To settle this, put the code into the folder, or enter a total in adjustments.csv.`;
  const objection = older.length === 0 ? objectionToSoleUpload(newest.contents) : (problem ?? doubt);
  if (objection !== undefined) return describeProblemAndRemedy(newest, objection);
  const emptied = findEmptiedFile(newest, older);
  const lacking = older.flatMap((each) => findFileLeftBehind(newest, each) ?? []).at(0);
  const loss = emptied
    ? `Its ${showName(emptied)} is empty, but an earlier attempt's isn't.`
    : lacking && `It lacks ${showName(lacking)}, which an earlier attempt has.`;
  if (loss === undefined) return undefined;
  const { alias } = newest.entries[0];
  const discard = alias === undefined ? "" : ` To grade the attempt before it, add --match ${alias}=`;
  return `${describeProblemAndRemedy(newest, loss)} To grade it as it is, remove the earlier attempts.${discard}`;
}

/**
 * Returns the name for a folder that would replace the attempt, with the same owner and the same place in the order.
 */
function replacementFolderName({ entries }: Attempt): string {
  const { name, owner, platform, submitters, file } = entries.at(-1)!;
  if (platform === undefined) return owner;
  return submitters === undefined && file === "" ? name : name.replace(/(?<![_ ])(\.\w+)+$/, "");
}

function describeProblemAndRemedy(newest: Attempt, objection: string): string {
  const names = namesOf([newest]);
  const folder = showName(replacementFolderName(newest));
  const them = newest.entries.length === 1 ? "it" : "these files";
  const remedy =
    names === folder ? "make it a folder that holds" : `replace ${them} with a folder ${folder} that holds`;
  // The advice for students doesn't help an instructor.
  const { advice, problem, folder: onDisk } = newest.contents;
  const cause = advice === undefined ? objection : objection.replace(` ${advice}`, "");
  if (problem !== undefined && advice === undefined && onDisk !== undefined)
    return `${names}: ${cause} To settle this, correct the files, or enter a total in adjustments.csv.`;
  return `${names}: ${cause} To settle this, ${remedy} just the source files to grade, under their proper names.`;
}

/** Returns the attempts that may be as new as the first one, and have other contents. */
function findTies(newest: Attempt, others: readonly Attempt[]): Attempt[] {
  // Two entries have one path if their names differ only in encoding.
  const differs = ({ path, contents }: Attempt): boolean =>
    path === newest.path || hashOf(contents.files) !== hashOf(newest.contents.files);
  // An unknown order is NaN, and `!(a < b)` then counts the other attempt as a tie.
  return others.filter((other) => !(other.order < newest.order) && differs(other));
}

/**
 * Chooses the attempt to grade among one student's entries, and gives each entry its row in the ledger. The submission
 * is open if needed files couldn't be unpacked, if two different attempts may both be the newest, or if the newest
 * can't be graded.
 */
export function chooseAttempt(entries: readonly DownloadEntry[], labs: readonly string[]): ChosenAttempt {
  const attempts = groupIntoAttempts(entries, labs);
  // Attempts that hold only documents, such as a report, are passed over, unless there is nothing else.
  const [attempt = attempts[0], ...older] = attempts.filter(({ contents }) => contents.instead !== "documents");
  const ties = findTies(attempt, older);

  // A newer attempt may only seem to have no code, because its files are missing.
  const { problem } = entries.find((each) => each.problem && each.order > attempt.order) ?? attempt.entries[0];
  const skipped = entries.flatMap((entry) => entry.skipped);
  const unpackProblem = objectionToSkipped(skipped, { hasCode: attempt.contents.files.length > 0 });
  const open =
    unpackProblem ??
    (ties.length > 0
      ? `${namesOf([attempt, ...ties])}: Nothing says which is newer. To settle this, keep only the attempt that counts.`
      : (problem ?? whyUngradable(attempt, older)));
  const rowOf = (entry: DownloadEntry): Omit<LedgerRow, "entry" | "submission"> => {
    const attemptOfEntry = attempts.find((each) => each.entries.some(({ name }) => name === entry.name));
    if (unpackProblem !== undefined && entry.skipped.length > 0) return { state: "open", reason: unpackProblem };
    const isDocumentsOnlySubmission =
      attemptOfEntry === attempt &&
      (attempt.contents.instead === "documents" || attempt.entries.every(isLooseDocument));
    if (!isDocumentsOnlySubmission && (isLooseDocument(entry) || attemptOfEntry?.contents.instead === "documents"))
      return { state: "not a submission", reason: "It has no code." };
    if (open !== undefined) return { state: "open", reason: open };
    return attemptOfEntry === attempt
      ? { state: "graded", reason: "" }
      : { state: "replaced", reason: `The grade is for ${namesOf([attempt])}.` };
  };
  const kind = ties.length > 0 ? "attempts" : attempt.contents.problem === undefined ? "files" : "unreadable";
  return {
    attempt,
    first: findFirstWithSameFiles(attempt, older),
    open,
    openKind: unpackProblem === undefined ? (open === undefined ? undefined : kind) : "unreadable",
    rows: entries.map((entry) => ({ entry: entry.name, ...rowOf(entry) })),
  };
}
