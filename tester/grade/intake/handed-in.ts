/**
 * Accounts for each entry of a download, and returns one submission for each student or team that uploaded something.
 */
import { groupBy } from "../../base/group-by";
import { withoutArchiveEnding } from "../../submission/file-name";
import { byName } from "../../submission/tree";
import type { Directory, KnownStudent } from "../roster/match/directory";
import { isLooseDocument, type Attempt } from "./attempts";
import { sharedStart, type AuthorInfo } from "./author-info";
import { entriesOf, type Download, type DownloadEntry } from "./download";
import { isExportedName } from "./gradescope-export";
import { byEntry } from "./ledger";
import type { LedgerRow } from "../result";
import type { OpenKind } from "../candidate/candidate";
import { chooseAttempt, type ChosenAttempt } from "./newest-attempt";

export interface HandedIn extends AuthorInfo, Pick<DownloadEntry, "datesMs"> {
  /** The submission's name, without an archive's extension. */
  name: string;
  path: Attempt["path"];
  /** Set if the submission gets no grade until the instructor acts. It says why, and what to do. */
  open?: string | undefined;
  openKind?: OpenKind | undefined;
  /** The platform marked the submission as late. */
  isLate: boolean;
  /** The submission time in milliseconds since 1970, if the platform provides it. */
  submittedAtMs?: number | undefined;
  /** The same in the gradebook. It never counts, and only checks the time that does. */
  gradebookMs?: number | undefined;
}

export interface Inventory {
  /** Sorted by code unit, so that the order doesn't depend on the locale. */
  submissions: HandedIn[];
  /** Sorted by entry. */
  rows: LedgerRow[];
}

interface IntakeOptions {
  roster?: Directory<KnownStudent> | undefined;
  /** The protocol of the labs that are being graded. */
  protocol?: string | undefined;
}

export function handedIn(download: Download, { roster, protocol }: IntakeOptions = {}): Inventory {
  const entries = entriesOf(download, roster);
  const rows = entries.flatMap(({ name, dismissal }): LedgerRow[] =>
    dismissal === undefined ? [] : [{ entry: name, state: "not a submission", submission: "", reason: dismissal }],
  );
  const owners = groupBy(
    entries.filter(({ dismissal }) => dismissal === undefined),
    ({ owner }) => owner,
  );
  const start = sharedStart([...owners.keys()]);
  const submissions: HandedIn[] = [];
  for (const own of owners.values()) {
    const choice = chooseAttempt(own, protocol);
    const submission = submissionOf(choice, start);
    submissions.push(submission);
    rows.push(
      ...choice.rows.map(({ entry, state, reason }) => ({ entry, state, submission: submission.name, reason })),
    );
  }
  return { submissions: submissions.sort(byName), rows: rows.sort(byEntry) };
}

/** Whether a folder from Gradescope is missing from its metadata, so that its author is unknown. */
export function isUnlisted({ name }: HandedIn): boolean {
  return isExportedName(name);
}

function submissionOf({ attempt: { entries, path }, open, openKind }: ChosenAttempt, start: string): HandedIn {
  const [{ name: entry, owner, attempt, isWhole, submittedAtMs, datesMs, submitters, platform, author }] = entries;
  // A dated folder or archive keeps its own name, which saved matches and adjustments may use.
  const name = attempt !== undefined && isWhole ? withoutArchiveEnding(entry) : (attempt ?? owner);
  const isLate = entries.some((each) => each.isLate && !isLooseDocument(each));
  return { name, path, open, openKind, isLate, submittedAtMs, datesMs, submitters, platform, author, start };
}
