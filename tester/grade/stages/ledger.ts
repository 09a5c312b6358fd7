/** The second stage of grading a class: decides what the submissions are, and joins them into the table of students. */
import { UsageError } from "../../base/usage-error";
import { listingOf, timesIn } from "../class/gradebook-file";
import type { Grading } from "../class/resolve-options";
import type { Download } from "../intake/download";
import { handedIn, type HandedIn, tellLeftOut } from "../intake/handed-in";
import { innerDownloadsIn } from "../intake/inner-downloads";
import { reopenRows } from "../intake/ledger";
import { unclaimedIn, type Unclaimed } from "../intake/unclaimed";
import { warning, type Listener } from "../listener";
import type { Choices } from "../options";
import type { LedgerRow, GradesFile } from "../result";
import type { Attributed } from "../roster/attribution";
import { Confirmed } from "../roster/match/confirmed";
import { labelOf } from "../roster/match/match";
import { matchOf } from "../roster/match/owners";
import type { RosterOptions } from "../roster/roster";
import { studentKey } from "../student";
import { checkAliases } from "../students/aliases";
import {
  changesIn,
  classTableOf,
  exportedTimesOf,
  NO_LISTING,
  overriddenExtensionsIn,
  unconfirmedExtensionsIn,
  type ClassTable,
  type Listing,
} from "../students/enrollment";
import { joinStudents, withoutSubmissions } from "../students/join";
import { linkInWords, linksBy } from "../students/links";
import { factsFinder } from "../students/outdated";
import type { StudentRow } from "../students/row";

export interface Ledger {
  /** The whole class, even if only one shard is graded. */
  submissions: readonly HandedIn[];
  rows: readonly LedgerRow[];
  waiting: Unclaimed["students"];
  /** Undefined without a roster or a gradebook. */
  table: ClassTable | undefined;
}

interface LedgerOptions extends Pick<Grading, "roster" | "protocol">, Partial<Pick<Grading, "book" | "typedMatches">> {
  options: Choices;
  /** How to read the gradebook's times. */
  reading?: RosterOptions;
  /** The folder's last table. */
  students?: readonly StudentRow[];
}

/** @throws UsageError if a match or the gradebook doesn't fit the class */
export function ledgerOf(download: Download, asked: LedgerOptions, listener: Listener): Ledger {
  const warner = warning(listener);
  const listing = listingIn(asked, listener);
  const { held, table } = joinClass(download, listing, asked, listener);
  const submissions = withGradebookTimes(held.submissions, table, listing);
  const unclaimed = unclaimedIn(submissions, table);
  const inner = innerDownloadsIn(submissions, table, warner);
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
    table,
  };
}

function listingIn({ roster, book, options, reading = {} }: LedgerOptions, listener: Listener): Listing {
  if (roster !== undefined)
    return {
      ...roster,
      table: "roster",
      ...(book && {
        exportedTimes: timesIn(book, reading, listener),
        factsOf: factsFinder(book, reading.labs?.graded ?? []),
      }),
    };
  return book === undefined ? NO_LISTING : listingOf(options.gradebook!, book, reading, listener);
}

/** Joins the tables, reads the download with their help, and applies the instructor's matches. @throws UsageError */
function joinClass(
  download: Download,
  listing: Listing,
  asked: LedgerOptions,
  listener: Listener,
): { held: ReturnType<typeof handedIn>; table: ClassTable | undefined } {
  const { roster, book, options, protocol, typedMatches = [], students: stored = [] } = asked;
  const sources = { roster: roster?.students, entries: book?.entries, stored };
  checkAliases(sources.roster, sources.entries);
  const first = joinStudents(sources);
  const unlinked = listing === NO_LISTING ? undefined : classTableOf(withoutSubmissions(first.rows), listing);
  const inventory = handedIn(download, { roster: unlinked?.directory, protocol });
  tellLeftOut(inventory, listener);
  const names = inventory.submissions.map(({ name }) => name);
  const typed = new Confirmed(typedMatches);
  typed.checkSubmissions(names, new Set(stored.flatMap(({ published }) => published?.submission ?? [])));
  if (unlinked === undefined) {
    if (typedMatches.length > 0) throw new UsageError("--match needs --roster or --gradebook.");
    return { held: inventory, table: undefined };
  }
  const matches = new Confirmed(options.match);
  const submissions = matches.addedTo(inventory.submissions);
  const links = linksBy(submissions, unlinked);
  const joined = links.length === 0 ? first : joinStudents(sources, links);
  const table = joined === first ? unlinked : classTableOf(withoutSubmissions(joined.rows), listing);
  matches.checkStudents(names, table.directory);
  const changes = [...changesIn(table), ...overriddenExtensionsIn(table), ...unconfirmedExtensionsIn(table)];
  for (const each of [...joined.guesses, ...links.map(linkInWords), ...changes]) warning(listener).result(each);
  return { held: { ...inventory, submissions }, table };
}

function withGradebookTimes(
  submissions: readonly HandedIn[],
  table: ClassTable | undefined,
  listing: Listing,
): readonly HandedIn[] {
  if (table === undefined || !listing.exportedTimes?.size) return submissions;
  return submissions.map((each) => {
    const { owners } = matchOf(table.directory, each.name, each);
    const own = owners.flatMap(({ row }) => exportedTimesOf(row, listing)?.submittedAtMs ?? []);
    return own.length === 0 ? each : { ...each, gradebookMs: Math.max(...own) };
  });
}

/** Returns the ledger as grades.json stores it. The entries of a student with several submissions are open too. */
export function recordOf(
  { rows, waiting }: Ledger,
  { absent, doubles }: Attributed,
): Pick<GradesFile, "absent" | "ledger"> {
  const reasons = doubles.flatMap(({ student, submissions }) => {
    const reason = `${labelOf(student)} has several submissions. To settle this, use --match to give each one that doesn't count to its other authors, or to nobody.`;
    return submissions.map((name): [string, string] => [name, reason]);
  });
  return {
    absent: absent?.map((student) => ({ ...student, open: waiting.get(studentKey(student)) })),
    ledger: reopenRows(rows, new Map(reasons)),
  };
}
