/**
 * Turns a download (a platform's export of the class's uploads) into one submission for each student or team that
 * uploaded something. It also builds the ledger's rows, which say what became of each file and folder.
 */
import { unique, without } from "../../base/lists";
import { listFew } from "../../base/text/few";
import { indexBy } from "../../base/index-by";
import { showName, withoutArchiveEnding } from "../../submission/file-name";
import { byName } from "../../base/sort-by";
import type { Directory, KnownStudent } from "../students/match/directory";
import { possibleTeamsAmong } from "../students/match/owners";
import { timeOfFiles, isLooseDocument, type Attempt, findDiscarded, namesOfAttempt } from "./attempts";
import { sharedPrefix } from "../submission-names";
import type { AuthorInfo } from "./author-info";
import { listEntries, type Download, type DownloadEntry, isHousekeeping } from "./download";

import { byEntry } from "./ledger";
import type { Grade, LedgerRow } from "../result";
import type { OpenKind } from "../candidate/staged-submission";
import { chooseAttempt, type ChosenAttempt } from "./newest-attempt";
import { openDownload, withoutWrapper } from "./open-download";
import { accountIn, platformOfNumbered } from "../platforms/platforms";
import { warningsAbout } from "./skipped-files";
import { type Listener, reportList, warnOfAll, warning } from "../listener";
import { readHeadCommit } from "./head-commit";

/** One student's or team's submission, as the download has it. */
export interface HandedIn
  extends AuthorInfo, Pick<DownloadEntry, "datesMs" | "assignment" | "seenAtMs" | "fetchedAtMs"> {
  /** The submission's name, without an archive's extension. */
  name: string;
  path: Attempt["path"];
  spareNote?: string | undefined;
  /** The attempt's place in the platform's order. It is greater for a newer attempt. */
  uploadOrder?: number | undefined;
  /** Set if the submission gets no grade until the instructor acts. It says why, and what to do. */
  open?: string | undefined;
  openKind?: OpenKind | undefined;
  /** The platform marked the submission as late. */
  isLate: boolean;
  /** The submission time in milliseconds since 1970, if the platform provides it. */
  submittedAtMs?: number | undefined;
  /** The commit that was pushed, or that its folder has checked out. */
  commit?: string | undefined;
  /** The owner's attempts with a time, up to the first one with these files. Oldest first. */
  dated?: readonly DownloadEntry[] | undefined;
  /** Set if a fetch saw other files at this time. A time on the roster up to it is then that of an earlier attempt. */
  earlierUntilMs?: number | undefined;
  /** Set unless this is the newest attempt. A time on the roster after it is that of a newer one. */
  newerAfterMs?: number | undefined;
  /** Set if it counts only in case a newer attempt, whose time is unknown, was late. */
  hasUndatedRival?: boolean | undefined;
  /** The names of the same owner's attempts that the instructor has discarded. */
  discarded?: readonly string[] | undefined;
}

export interface Inventory {
  /** Sorted by code unit, so that the order doesn't depend on the locale. */
  submissions: HandedIn[];
  /** Sorted by entry. */
  rows: LedgerRow[];
  /** Sentences about the entries of the download's zip. */
  warnings: readonly string[];
}

interface IntakeOptions {
  roster?: Directory<KnownStudent> | undefined;
  /** The lab parts that are being graded. */
  labs?: readonly string[] | undefined;
  /** Whether a --match assigns the submission or the attempt of this name to nobody. */
  isForNobody?: (name: string) => boolean;
  /** The folder's last grading. */
  last?: { graded: { grades: readonly Grade[] } | undefined } | undefined;
}

const DISCARDED = { state: "replaced", reason: "A --match gives it to nobody, so an earlier attempt counts." } as const;

/**
 * Groups the download's entries by who uploaded them, and chooses the attempt that counts for each student or team.
 * Returns the submissions, and a ledger row for every entry.
 */
export function buildInventory(
  download: Download,
  { roster, labs = [], isForNobody = () => false, last }: IntakeOptions = {},
): Inventory {
  const entries = listEntries(download, roster);
  const rows = entries.flatMap(({ name, dismissal }): LedgerRow[] =>
    dismissal === undefined ? [] : [{ entry: name, state: "not a submission", submission: "", reason: dismissal }],
  );
  const entriesByOwner = Map.groupBy(
    entries.filter(({ dismissal }) => dismissal === undefined),
    accountOf,
  );
  const namePrefix = sharedPrefix([...entriesByOwner.values()].map(([{ owner }]) => owner));
  const submissions: HandedIn[] = [];
  const lastByName = indexBy(last?.graded?.grades ?? [], "submission");
  for (const ownEntries of entriesByOwner.values()) {
    const discarded = findDiscarded(ownEntries, isForNobody);
    const kept = without(ownEntries, discarded);
    const choice = chooseAttempt(kept, labs);
    const submission = buildSubmission(choice, kept, namePrefix, lastByName);
    submissions.push({
      ...submission,
      ...earlierNamesIn(ownEntries, submission),
      discarded: discarded.flatMap(namesOfAttempt),
      fetchedAtMs: ownEntries.flatMap(({ fetchedAtMs }) => fetchedAtMs ?? []).at(0),
    });
    const ownRows = [...choice.rows, ...discarded.map(({ name }) => ({ entry: name, ...DISCARDED }))];
    rows.push(...ownRows.map(({ entry, state, reason }) => ({ entry, state, submission: submission.name, reason })));
  }
  const teams =
    roster &&
    possibleTeamsAmong(
      roster,
      submissions.map(({ name }) => name),
    );
  for (const each of submissions) if (teams?.has(each.name)) each.mayNameTeam = true;
  return {
    submissions: submissions.sort(byName),
    rows: rows.sort(byEntry),
    warnings: warningsAbout(download.unpacked),
  };
}

export interface EarlierAttempt {
  attempt: HandedIn;
  /** The ledger's rows for it and the attempts before it. */
  rows: LedgerRow[];
}

/** Returns the submission as it was before it got these files, if there was one. */
export function earlierAttemptOf(submission: HandedIn, labs: readonly string[]): EarlierAttempt | undefined {
  const { name, start = "", dated = [] } = submission;
  const entries = dated.slice(0, -1);
  if (entries.length === 0) return undefined;
  const choice = chooseAttempt(entries, labs);
  const earlier = buildSubmission(choice, entries, start, new Map());
  const newerAfterMs = earlier.seenAtMs ?? -Infinity;
  const rows = choice.rows.map(({ entry, state, reason }) => ({ entry, state, submission: name, reason }));
  return { attempt: { ...submission, ...earlier, name, newerAfterMs }, rows };
}

/**
 * Returns a key for who uploaded an entry. It uses the platform's account number if there is one, because a student's
 * name can change between uploads.
 */
function accountOf({ owner, platform }: DownloadEntry): string {
  const account = accountIn(owner, platform);
  return account === undefined ? owner : `${platform!.name}/${account}`;
}

/** Returns the names in a user's entries that the user's newest attempt doesn't have. */
function earlierNamesIn(entries: readonly DownloadEntry[], { name, author }: HandedIn): Pick<HandedIn, "earlierNames"> {
  if (entries.every(({ owner }) => owner === entries[0].owner)) return {};
  const names = unique(entries.map((entry) => entry.author ?? entry.owner));
  return { earlierNames: names.filter((each) => each !== (author ?? name)).sort() };
}

/** Whether a folder is missing from its platform's manifest, so that its author is unknown. */
export function isUnlisted({ name }: HandedIn): boolean {
  return platformOfNumbered(name) !== undefined;
}

const UNDATED_REMEDY = "To settle this, copy its code into the submission's folder, and enter its time in the roster.";

function buildSubmission(
  {
    attempt: {
      entries,
      path,
      order,
      contents: { spareNote },
    },
    first,
    open,
    openKind,
  }: ChosenAttempt,
  all: readonly DownloadEntry[],
  start: string,
  lastGrades: ReadonlyMap<string, Grade>,
): HandedIn {
  const { owner } = entries.at(-1)!;
  const [{ name: entry, attempt, isWhole, changedAtMs, submitters, platform, author, assignment, commit }] = entries;
  // A dated folder or archive keeps its own name, which saved matches and adjustments may use.
  const name = attempt !== undefined && isWhole ? withoutArchiveEnding(entry) : (attempt ?? owner);
  const isLate = first.entries.some((each) => each.isLate && !isLooseDocument(each));
  const submittedAtMs = timeOfFiles(first, lastGrades.get(name));
  const place = changedAtMs ? submittedAtMs : order;
  const isUndated = open === undefined && place === undefined;
  return {
    name,
    path,
    spareNote,
    uploadOrder: platform && Number.isFinite(place) && place! > 0 ? place : undefined,
    open: isUndated ? `Its newest files aren't code, and the time of ${entry} is unknown. ${UNDATED_REMEDY}` : open,
    openKind: isUndated ? "attempts" : openKind,
    isLate,
    submittedAtMs,
    commit: commit ?? (typeof path === "string" ? readHeadCommit(path) : undefined),
    ...historyOf(first, all),
    datesMs: first.entries[0].datesMs,
    submitters,
    platform,
    author,
    assignment,
    start,
  };
}

function historyOf(
  { entries: [{ seenAtMs, submittedAtMs }], order }: Attempt,
  all: readonly DownloadEntry[],
): Pick<HandedIn, "seenAtMs" | "dated" | "earlierUntilMs"> {
  const dated = all.filter((each) => (each.seenAtMs ?? each.submittedAtMs) !== undefined && each.order <= order);
  const lastSeenMs = dated.sort((a, b) => a.order - b.order).at(-2)?.seenAtMs;
  return { seenAtMs, dated, earlierUntilMs: lastSeenMs && (submittedAtMs ?? lastSeenMs) };
}

const NAMES_SHOWN = 5;

/** Formats the first few names as a list for a message. */
export function someNames(names: readonly string[]): string {
  return listFew(names.map(showName), NAMES_SHOWN);
}

/** Reports the entries that aren't graded although nothing is wrong, and those without a known author. */
export function reportLeftOut({ rows, submissions, warnings }: Inventory, listener: Listener): void {
  warnOfAll("The download's zip has unusual entries:", warnings, listener);
  const discarded = new Set(submissions.flatMap((each) => each.discarded ?? []));
  const namesWithState = (entryState: LedgerRow["state"]): string =>
    someNames(
      rows
        .filter(({ entry, state }) => state === entryState && !isHousekeeping(entry) && !discarded.has(entry))
        .map(({ entry }) => entry),
    );
  reportList(
    warning(listener).note,
    "These entries were ignored, because they have no uploaded code",
    namesWithState("not a submission"),
  );
  reportList(listener.note, "These entries were replaced by a newer or identical attempt", namesWithState("replaced"));
  const spares = submissions.flatMap(({ name, spareNote }) => (spareNote ? `${showName(name)}: ${spareNote}` : []));
  warnOfAll("These submissions have more than one Raft:", spares, listener);
  const unlisted = Map.groupBy(submissions, ({ name }) => platformOfNumbered(name)?.manifest!.numbered!.listedIn);
  for (const [file, own] of unlisted)
    if (file !== undefined)
      reportList(
        warning(listener).note,
        `These submissions have no entry in ${file}, so their authors are unknown`,
        someNames(own.map(({ name }) => name)),
      );
}

/** Lists a download without a roster. @param scratch a folder to unpack it into @throws UsageError */
export function listSubmissions(path: string, scratch: string, listener: Listener): Inventory {
  const inventory = buildInventory(withoutWrapper(openDownload(path, scratch), scratch));
  reportLeftOut(inventory, listener);
  return inventory;
}
