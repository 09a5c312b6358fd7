/**
 * The second stage of grading a class: decides what the submissions are and whose they are. The result is the ledger,
 * which says what became of each file of the download, and the table of students.
 */
import { UsageError } from "../../base/usage-error";
import { readGradebookAsRoster, readGradebookTimes } from "../class/gradebook-file";
import type { Grading } from "../class/resolve-options";
import { hasLegacyNames, type Download } from "../intake/download";
import { buildInventory, type HandedIn, reportLeftOut, type EarlierAttempt } from "../intake/handed-in";
import { findInnerDownloads } from "../intake/inner-downloads";
import { reopenRows } from "../intake/ledger";
import { withReopened, type LastGrading } from "../intake/reopened";
import { findMisreadNames } from "../students/match/misread-names";
import { findUnclaimed, mergeClaims, type Unclaimed } from "../students/match/unclaimed";
import { warning, type Listener } from "../listener";
import type { Choices } from "../options";
import type { LedgerRow, GradesFile } from "../result";
import type { Attributed } from "../students/attribution";
import { ConfirmedMatches, matchableNames, filterMatches } from "../students/match/confirmed";
import { labelOf } from "../students/match/match";
import type { RosterFacts, RosterOptions } from "../roster/roster";
import { studentKey } from "../student";
import { buildClassTable, NO_LISTING, type ClassTable, type Listing } from "../students/enrollment";
import { joinStudents, withoutDeparted } from "../students/join/join";
import { inferLinks } from "../students/join/links";
import type { StudentRow } from "../students/row";
import { collectNotices, type Noticed } from "../notices";
import { withRestOfClass, withListedFacts } from "../students/listed-facts";
import type { Timing } from "../students/timing";

export interface Ledger {
  /** The whole class, even if only one shard is graded. */
  submissions: readonly HandedIn[];
  rows: readonly LedgerRow[];
  /** The students who have no submission, but may own one that the instructor has yet to decide about. */
  waiting: Unclaimed["students"];
  /** Undefined without a roster or a gradebook. */
  table: ClassTable | undefined;
  /** The submissions whose penalty depends on a time zone that nobody has stated. */
  zoneDependent?: ReadonlySet<string>;
  hasLegacyNames?: GradesFile["hasLegacyNames"];
  /** By submission, the attempts that may count, newest first, if there are several. */
  rivals?: ReadonlyMap<string, readonly Rival[]>;
  /** Once they are tested, the one that counts. */
  counted?: ReadonlyMap<string, HandedIn>;
}

export type Rival = EarlierAttempt & { timing: Timing };

interface LedgerOptions extends Partial<Pick<Grading, "labs" | "book" | "newMatches" | "memory" | "typedDueMs">> {
  roster: RosterFacts | undefined;
  options: Choices;
  /** How to read the gradebook's times. */
  reading?: RosterOptions;
  /** The table of students from the folder's previous grading. */
  students?: readonly StudentRow[];
  last?: LastGrading;
}

/** @throws UsageError if a match or the gradebook doesn't fit the class */
export function buildLedger(download: Download, ledgerOptions: LedgerOptions): Noticed<Ledger> {
  const { roster, book, reading = {}, memory, typedDueMs } = ledgerOptions;
  const deadlines = { dueMs: reading.dueMs, typedDueMs, isPlatforms: memory?.assignment?.dueMs !== undefined };
  const fullRoster = roster && book && withRestOfClass(roster, book, reading);
  return collectNotices("class", (listener) => {
    if (fullRoster)
      listener.note("Everybody on the roster is late or has an extension, so the gradebook lists the class.");
    const listed = roster && withListedFacts(fullRoster ?? roster, download.manifest.people, deadlines);
    return resolveSubmissions(download, { ...ledgerOptions, roster: listed }, listener);
  });
}

function resolveSubmissions(download: Download, ledgerOptions: LedgerOptions, listener: Listener): Ledger {
  const warningListener = warning(listener);
  const { held: inventory, table } = joinClass(
    download,
    chooseClassListing(ledgerOptions, listener),
    ledgerOptions,
    listener,
  );
  const { submissions } = inventory;
  const { roster, book } = ledgerOptions;
  const legacy = { roster: roster?.isLegacy, gradebook: book?.isLegacy, download: hasLegacyNames(download) };
  const unclaimed = mergeClaims(findUnclaimed(submissions, table), findMisreadNames(submissions, table, legacy));
  const inner = findInnerDownloads(submissions, table, warningListener);
  // Unpacking a download may settle the other doubts, so its reason comes first.
  const rows = inventory.rows.map((row) =>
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
    ...(Object.values(legacy).includes(true) && { hasLegacyNames: true }),
  };
}

function chooseClassListing({ roster, book, options, reading = {} }: LedgerOptions, listener: Listener): Listing {
  if (roster !== undefined)
    return { ...roster, table: "roster", exportedTimes: book && readGradebookTimes(book, options.gradebook!, reading) };
  return book === undefined ? NO_LISTING : readGradebookAsRoster(options.gradebook!, book, reading, listener);
}

/**
 * Builds the table of students and the list of submissions, which depend on each other. It first joins the roster, the
 * gradebook and the previous grading into a provisional table, and reads the download with its help. It then applies
 * the instructor's --match options. If the submissions show that two rows are the same student, it joins the tables
 * again with those links. @throws UsageError
 */
function joinClass(
  download: Download,
  listing: Listing,
  ledgerOptions: LedgerOptions,
  listener: Listener,
): { held: ReturnType<typeof buildInventory>; table: ClassTable | undefined } {
  const { roster, book, options, labs, last, newMatches = [], students: stored = [] } = ledgerOptions;
  const sources = { roster: roster?.students, entries: book?.entries, stored };
  const firstJoin = joinStudents(sources);
  const provisionalTable =
    listing === NO_LISTING ? undefined : buildClassTable(withoutDeparted(firstJoin.rows), listing);
  const matches = new ConfirmedMatches(options.match);
  const isForNobody = (name: string): boolean => matches.of(name) === "";
  const found = buildInventory(download, { roster: provisionalTable?.directory, labs, isForNobody, last });
  const inventory = provisionalTable && last ? withReopened(found, provisionalTable, last) : found;
  reportLeftOut(inventory, listener);
  const names = inventory.submissions.map(({ name }) => name);
  const newlyTypedMatches = new ConfirmedMatches(newMatches);
  newlyTypedMatches.checkSubmissions(
    matchableNames(inventory.submissions),
    new Set(stored.flatMap(({ published }) => published?.submission ?? [])),
  );
  // Without a list of students, --match can only discard an attempt.
  if (provisionalTable === undefined) {
    const discarded = inventory.submissions.flatMap((each) => each.discarded ?? []);
    if (filterMatches(newMatches, (name) => !discarded.includes(name)).length > 0)
      throw new UsageError("--match needs --roster or --gradebook.");
    return { held: inventory, table: undefined };
  }
  const submissions = matches.applyTo(inventory.submissions);
  const links = inferLinks(submissions, provisionalTable);
  const joined = links.length === 0 ? firstJoin : joinStudents(sources, links);
  const table = joined === firstJoin ? provisionalTable : buildClassTable(withoutDeparted(joined.rows), listing);
  matches.checkStudents(names, table.directory, (name) => newlyTypedMatches.of(name) !== undefined);
  for (const each of joined.refusals) warning(listener).result(each);
  return { held: { ...inventory, submissions }, table };
}

/** Returns the ledger as grades.json stores it. The entries of a student with several submissions are open too. */
export function toStoredLedger(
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
