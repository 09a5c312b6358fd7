/**
 * The second stage of grading a class: decides what the submissions are, and gathers information about their authors.
 */
import { withGradebook } from "../class/gradebook-file";
import type { Download } from "../intake/download";
import { handedIn, type HandedIn, tellLeftOut } from "../intake/handed-in";
import { innerDownloadsIn } from "../intake/inner-downloads";
import { reopenRows } from "../intake/ledger";
import type { LedgerRow, GradesFile } from "../result";
import { unclaimedIn, type Unclaimed } from "../intake/unclaimed";
import type { Listener } from "../listener";
import type { Roster, RosterOptions } from "../roster/roster";
import { Confirmed } from "../roster/match/confirmed";
import type { Attributed } from "../roster/attribution";
import { labelOf } from "../roster/match/match";
import { studentKey } from "../student";
import type { Grading } from "../class/resolve-options";
import type { Choices } from "../options";
import { UsageError } from "../../base/usage-error";
import { checkMatchesAgree } from "../class/match-conflicts";

export interface Ledger {
  /** The whole class, even if only one shard is graded. */
  submissions: readonly HandedIn[];
  rows: readonly LedgerRow[];
  waiting: Unclaimed["students"];
  roster: Roster | undefined;
}

interface LedgerOptions extends Pick<Grading, "roster" | "protocol"> {
  options: Choices;
  typedMatches?: Grading["typedMatches"];
  /** How to read the gradebook's times. */
  late?: RosterOptions;
}

/** @throws UsageError if a match or the gradebook doesn't fit the class */
export function ledgerOf(
  download: Download,
  { roster, options, typedMatches, protocol, late }: LedgerOptions,
  listener: Listener,
): Ledger {
  const held = handedIn(download, { roster: roster?.directory, protocol });
  tellLeftOut(held, listener);
  const names = held.submissions.map(({ name }) => name);
  new Confirmed("--match", typedMatches?.match).checkSubmissions(names);
  new Confirmed("--gradebook-match", typedMatches?.gradebookMatch).checkSubmissions(names);
  const matches = new Confirmed("--match", options.match);
  const submissions = withGradebook(matches.addedTo(held.submissions), options, listener, late);
  if (roster !== undefined) {
    matches.checkStudents(names, roster.directory, "roster");
    checkMatchesAgree(submissions, roster);
  } else if (options.match !== undefined)
    throw new UsageError("--match needs --roster. For a gradebook, use --gradebook-match.");
  const settled = new Confirmed("--gradebook-match", options.gradebookMatch);
  const unclaimed = unclaimedIn(
    submissions,
    roster,
    ({ name, inGradebook }) => (inGradebook ?? settled.of(name)) !== undefined,
  );
  const inner = innerDownloadsIn(submissions, roster, listener);
  // Unpacking a download may settle the other doubts, so its reason comes first.
  const rows = held.rows.map((row) =>
    row.state === "open" ? { ...row, reason: inner.submissions.get(row.submission) ?? row.reason } : row,
  );
  return {
    submissions: submissions.map((each) => ({
      ...each,
      open: inner.submissions.get(each.name) ?? each.open ?? unclaimed.submissions.get(each.name),
      openKind: inner.submissions.has(each.name)
        ? "attempts"
        : (each.openKind ?? (unclaimed.submissions.has(each.name) ? "author" : undefined)),
    })),
    rows: reopenRows(rows, new Map([...unclaimed.submissions, ...inner.submissions])),
    waiting: new Map([...unclaimed.students, ...inner.students]),
    roster,
  };
}

/** Returns the ledger as grades.json stores it. The entries of a student with several submissions are open too. */
export function recordOf(
  { rows, waiting }: Ledger,
  { absent, doubles }: Attributed,
): Pick<GradesFile, "absent" | "ledger"> {
  const reasons = doubles.flatMap(({ student, submissions }) => {
    const reason = `${labelOf(student)} has several submissions. To settle this, keep only the one that counts.`;
    return submissions.map((name): [string, string] => [name, reason]);
  });
  return {
    absent: absent?.map((student) => ({ ...student, open: waiting.get(studentKey(student)) })),
    ledger: reopenRows(rows, new Map(reasons)),
  };
}
