/**
 * The second stage of grading a class: decides what the submissions are and whose they are. The result is the ledger,
 * which says what became of each file of the download, and the table of students.
 */
import { UsageError } from "../../base/usage-error";
import { listingOf, timesIn } from "../class/gradebook-file";
import type { Grading } from "../class/resolve-options";
import type { Download } from "../intake/download";
import { handedIn, type HandedIn, tellLeftOut } from "../intake/handed-in";
import { innerDownloadsIn } from "../intake/inner-downloads";
import { reopenRows } from "../intake/ledger";
import { withReopened, type LastGrading } from "../intake/reopened";
import { unclaimedIn, type Unclaimed } from "../students/match/unclaimed";
import { warning, type Listener } from "../listener";
import type { Choices } from "../options";
import type { LedgerRow, GradesFile } from "../result";
import type { Attributed } from "../students/attribution";
import { Confirmed, matchableNames, matchesFor } from "../students/match/confirmed";
import { labelOf } from "../students/match/match";
import type { RosterFacts, RosterOptions } from "../roster/roster";
import { studentKey } from "../student";
import { classTableOf, NO_LISTING, type ClassTable, type Listing } from "../students/enrollment";
import { joinStudents, stillKnown } from "../students/join/join";
import { linksBy } from "../students/join/links";
import type { StudentRow } from "../students/row";
import { noticing, type Noticed } from "../notices";
import { withRestOfClass } from "../students/exceptions";
import { withListedFacts } from "../students/listed-facts";

export interface Ledger {
  /** The whole class, even if only one shard is graded. */
  submissions: readonly HandedIn[];
  rows: readonly LedgerRow[];
  /** The students who have no submission, but may own one that the instructor has yet to decide about. */
  waiting: Unclaimed["students"];
  /** Undefined without a roster or a gradebook. */
  table: ClassTable | undefined;
}

interface LedgerOptions extends Partial<Pick<Grading, "labs" | "book" | "newMatches">> {
  roster: RosterFacts | undefined;
  options: Choices;
  /** How to read the gradebook's times. */
  reading?: RosterOptions;
  /** The table of students from the folder's previous grading. */
  students?: readonly StudentRow[];
  last?: LastGrading;
}

/** @throws UsageError if a match or the gradebook doesn't fit the class */
export function buildLedger(download: Download, asked: LedgerOptions): Noticed<Ledger> {
  const { roster, book, reading = {} } = asked;
  const whole = roster && book && withRestOfClass(roster, book, reading);
  return noticing("class", (listener) => {
    if (whole) listener.note("Everybody on the roster is late or has an extension, so the gradebook lists the class.");
    const listed = roster && withListedFacts(whole ?? roster, download.manifest.people);
    return accountFor(download, { ...asked, roster: listed }, listener);
  });
}

function accountFor(download: Download, asked: LedgerOptions, listener: Listener): Ledger {
  const warner = warning(listener);
  const { held, table } = joinClass(download, listingIn(asked, listener), asked, listener);
  const { submissions } = held;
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
    return { ...roster, table: "roster", exportedTimes: book && timesIn(book, options.gradebook!, reading) };
  return book === undefined ? NO_LISTING : listingOf(options.gradebook!, book, reading, listener);
}

/** Joins the tables, reads the download with their help, and applies the instructor's matches. @throws UsageError */
function joinClass(
  download: Download,
  listing: Listing,
  asked: LedgerOptions,
  listener: Listener,
): { held: ReturnType<typeof handedIn>; table: ClassTable | undefined } {
  const { roster, book, options, labs, newMatches = [], students: stored = [] } = asked;
  const sources = { roster: roster?.students, entries: book?.entries, stored };
  const first = joinStudents(sources);
  const unlinked = listing === NO_LISTING ? undefined : classTableOf(stillKnown(first.rows), listing);
  const matches = new Confirmed(options.match);
  const isForNobody = (name: string): boolean => matches.of(name) === "";
  const found = handedIn(download, { roster: unlinked?.directory, labs, isForNobody });
  const inventory = unlinked && asked.last ? withReopened(found, unlinked, asked.last) : found;
  tellLeftOut(inventory, listener);
  const names = inventory.submissions.map(({ name }) => name);
  const typed = new Confirmed(newMatches);
  typed.checkSubmissions(
    matchableNames(inventory.submissions),
    new Set(stored.flatMap(({ published }) => published?.submission ?? [])),
  );
  if (unlinked === undefined) {
    const discarded = inventory.submissions.flatMap((each) => each.discarded ?? []);
    if (matchesFor(newMatches, (name) => !discarded.includes(name)).length > 0)
      throw new UsageError("--match needs --roster or --gradebook.");
    return { held: inventory, table: undefined };
  }
  const submissions = matches.addedTo(inventory.submissions);
  const links = linksBy(submissions, unlinked);
  const joined = links.length === 0 ? first : joinStudents(sources, links);
  const table = joined === first ? unlinked : classTableOf(stillKnown(joined.rows), listing);
  matches.checkStudents(names, table.directory, (name) => typed.of(name) !== undefined);
  for (const each of joined.refusals) warning(listener).result(each);
  return { held: { ...inventory, submissions }, table };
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
    absent: absent?.map((student) => ({ ...student, ...waiting.get(studentKey(student)) })),
    ledger: reopenRows(rows, new Map(reasons)),
  };
}
