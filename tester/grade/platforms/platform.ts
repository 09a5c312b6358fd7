/**
 * The interface of an adapter for a course platform, such as Canvas or Moodle. An adapter turns the platform's own
 * files into plain attempts, people and times, and says how to upload the grades and the students' pages. The rules
 * that decide a grade read only those values, and never a platform's name.
 */
import type { Column, Meaning } from "../roster/table/columns";
import type { Row, TableSheet } from "../roster/table/sheet";
import type { Student } from "../student";

export interface Platform {
  /** For messages only. */
  readonly name: string;
  /** For a download whose file names say who uploaded what. */
  readonly names?: NameReader;
  /** For a download with a file that lists its submissions. */
  readonly manifest?: ManifestReader;
  readonly table?: TableReader;
  readonly gradebook?: GradebookReader;
  readonly feedback?: FeedbackLayout;
  /** Returns what the instructor does to publish the grades, in order. A step is undefined if its file is absent. */
  readonly publishingSteps?: (files: FilesToPublish) => (string | undefined)[];
}

/** What an entry's name in a download says. */
export interface Upload {
  /** The student or the team, with a number: `lovelaceada_12345`. */
  owner: string;
  /** The login or the name within `owner`, if the platform surrounds it with other text. */
  author?: string;
  /** The start that the names of one attempt share, if the platform marks attempts. */
  attempt?: string;
  /** The assignment's title, if the name has it. */
  assignment?: string | undefined;
  /** The file's name, possibly with a version suffix. Empty for a folder. */
  file: string;
  isLate: boolean;
  /** Increases with each upload. It is 0 or NaN if the platform gives no order. */
  order: number;
  /** Each way to read the date in the name. It has no time zone, so these are milliseconds as if it were in UTC. */
  datesMs?: readonly number[] | undefined;
  /** True if the entry is text or a link that was typed into the platform, rather than an uploaded file. */
  isText: boolean;
}

/** The class's students. A platform consults them if its file names could also be a course's own naming scheme. */
export interface Classmates {
  /** Whether this owner, as the platform writes one, is in the class. */
  has: (owner: string) => boolean;
  byHandle: (text: string) => readonly object[];
  lookUp: (text: string) => readonly object[];
}

interface NameReader {
  /** Returns the names that are this platform's, with what they say. */
  read: (names: readonly string[], classmates: Classmates | undefined) => [string, Upload][];
  /**
   * Captures the part of a submission's name that stays the same after a new attempt or a change of the student's name.
   */
  account: RegExp;
  /**
   * What the number after a name is: the uploader's permanent id (`user`), or the student's or team's id in one
   * assignment (`participant`).
   */
  number?: "user" | "participant";
  /** Matches what the platform appends to the name of a file that a student uploads again. */
  versionSuffix?: RegExp;
  /** Set if each late upload is flagged, so that the others need no time. */
  flagsLateWork?: true;
  /** Set if no download or other folder has such a name. */
  isUnmistakable?: true;
}

/** A field is empty if the platform doesn't provide it. */
export type Submitter = Pick<Student, "name" | "id" | "login">;

export interface ListedSubmission {
  /** The submission's name. */
  owner: string;
  submitters: Submitter[];
  submittedAtMs?: number | undefined;
  /** Set if the time is only known to lie between `submittedAtMs`, which may be absent, and this. */
  seenAtMs?: number | undefined;
  commit?: string | undefined;
  /** Set if its repository may have a newer attempt: when it was last fetched, or 0 if the last fetch failed. */
  fetchedAtMs?: number | undefined;
  /** That time as it is written, if its offset may be the course's. */
  writtenTime?: string | undefined;
  /** Greater for a newer attempt of this owner. By default, it is the time. */
  order?: number;
  /** A name for just this attempt in a --match, if its folder has the submission's name. */
  alias?: string;
  /**
   * Set if the attempt's time is when its graded files last changed. It has the files that are older than the attempt.
   */
  changedAtMs?: ReadonlyMap<string, number>;
  /** Why it can't be graded yet, and how to settle that. */
  problem?: string | undefined;
}

export interface ListedPerson extends Submitter {
  /** The user's number, which never changes. The table of students stores it as `canvasId`. */
  user?: string;
  section?: string | undefined;
  team?: string | undefined;
  /** The folder of her submission, which tells two teams of one name apart. */
  folder?: string;
  /** The student's own deadline, which may be before the assignment's. */
  dueMs?: number | undefined;
  /** Set if a grader has waived her deadline. */
  isWaived?: boolean | undefined;
  submittedAtMs?: number | undefined;
}

/** What a download says about the assignment. A grades folder stores all of it, with any further fields. */
export interface Assignment {
  /** Identifies the assignment. */
  url?: string | undefined;
  title?: string | undefined;
  dueMs?: number | undefined;
  /** The deadline that most students have, if the assignment itself has none. */
  commonestDueMs?: number | undefined;
  maximum?: number | undefined;
  /** For git, the path of the roster that lists the repositories. */
  roster?: string | undefined;
  [own: string]: unknown;
}

export interface Manifest {
  /** By their folders in the download. An owner may have several attempts. */
  submissions: ReadonlyMap<string, ListedSubmission>;
  /** The class, which is used if there is no --roster. */
  people?: readonly ListedPerson[] | undefined;
  assignment?: Assignment | undefined;
}

export interface ManifestReader {
  isFile: (name: string) => boolean;
  bytesMax: number;
  /** @param file its path @param last what the graded folder has saved of its last download @throws FileError */
  read: (text: string, file: string, last?: Assignment) => Manifest;
  /** Matches what the platform may have appended to the names of an attempt's files. */
  versionSuffix?: RegExp;
  /** Set if the download has folders whose authors only the manifest knows. */
  numbered?: { folder: RegExp; listedIn: string };
  /** A clause that says how to keep the manifests of two downloads in one folder. */
  howToCombine?: string;
}

/** The parts of a table that a platform needs. */
export interface PlatformTable {
  readonly sheet: TableSheet;
  readonly header: Row;
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  columnsOf(meaning: Meaning): readonly Column[];
  text(row: Row, column: Column): string;
  peek(row: Row, column: Column): string;
}

/** A platform's own identifiers for a student, as grades.json stores them. An unknown one is empty. */
export interface Account {
  /** The user's number, which never changes. */
  canvasId: string;
  /** Her identifier in one assignment, such as `Participant 40213`, in any language. */
  participant: string;
}

export const NO_ACCOUNT: Account = { canvasId: "", participant: "" };

/** Returns the number in an identifier such as `Participant 40213`. */
export function participantNumberOf({ participant = "" }: Partial<Account>): string {
  return /(?<!\d)\d+$/.exec(participant)?.[0] ?? "";
}

/** What a platform's table says about a student's submission. All are false for a status that can't be read. */
export interface SubmissionStatus {
  hasSubmitted: boolean;
  isLate: boolean;
  /** The late days by the platform's own deadline, if it gives them. 0 means on time. */
  days?: number | undefined;
  /**
   * Set to the platform if the instructor has reopened her attempt there, so that the newest one is empty. Its time and
   * its flag are then those of the reopening.
   */
  reopenedOn?: Platform;
}

/**
 * Reads a platform's exported tables. It recognizes them by the header, not by the cells, because a school's id may
 * look like a platform's number.
 */
interface TableReader {
  fits: (table: PlatformTable) => boolean;
  /** Returns undefined for a row that the platform adds to the students. */
  accountIn?: (table: PlatformTable, row: Row, name: string) => Account | undefined;
  /** Returns undefined if the row has no status of the platform's own. */
  statusIn?: (table: PlatformTable, row: Row) => SubmissionStatus | undefined;
  /** The columns that `statusIn` reads, besides the one named "status". */
  flagColumns?: (table: PlatformTable) => Column[];
  /** Matches a part of a status that is an extension, even if it doesn't have that word. */
  extension?: RegExp;
  /** A sentence about the zone of its times, which they don't name. */
  zoneNote?: string;
  /** Set if some of its columns look like times of submission, but are the assignment's dates. */
  hasOtherDates?: true;
  /** Returns the table with one row for each student, if it has another form. */
  asRoster?: (table: PlatformTable) => TableSheet | undefined;
}

interface GradebookReader {
  /** Matches what the platform appends to the header of a column of grades. */
  suffix?: RegExp;
  /** Matches the header of a total that the platform calculates. */
  calculated?: RegExp;
  /** Returns undefined unless the table is this platform's. */
  open: (table: PlatformTable & { platform: Platform }, column: Column) => GradeColumn | undefined;
}

/** How a column of an export takes grades. Whatever is absent works as in a plain table. */
export interface GradeColumn {
  /** The column's maximum, as it is written. */
  maximum?: string | undefined;
  /** The column that repeats the maximum in each row. */
  maxima?: Column | undefined;
  /** Set if the column holds percentages or letters. */
  holdsNoPoints?: boolean;
  /** Set if its cells are steps of a scale or numbers, and never marks such as `N/A`. */
  hasNoMarks?: boolean;
  /** The further columns that decide what an import does. */
  uses?: readonly Column[];
  /**
   * Returns the columns that an import needs beside the grades, or undefined for the usual ones.
   *
   * @param read the columns that the grader reads
   */
  columnsBeside?:
    | ((read: readonly Column[], purpose: { isForImport: boolean }) => readonly Column[] | undefined)
    | undefined;
  /** For a cell that marks an ungraded attempt, returns any earlier points in it. */
  pendingPointsIn?: (text: string) => string | undefined;
  /** Returns why a row takes no grade, whatever its value, as a clause. */
  whyLocked?: (row: Row) => string | undefined;
  /** Returns why a row doesn't take these points, as a clause. */
  whyRefused?: (row: Row, earned: number, points: number) => string | undefined;
  /** Returns what happens to a value above the maximum, as a clause. */
  whenAbove?: ((value: number, maximum: number) => string) | undefined;
  /** What may happen to a 0, as a clause. */
  whenZero?: string;
  /** What an import does with an empty cell, as a clause. */
  whenEmptied?: string;
  /** Returns what else must be done in a row whose grade changes, as a clause. */
  whenChanged?: (row: Row) => string | undefined;
}

/** A student whose page is uploaded to the platform. */
export interface Recipient extends Account {
  name: string;
  /** Her team in the table that has her account, and in the one that lists the class. */
  group: string;
  team: string;
  /** What the name of her submission says, if it is in this platform's download. */
  upload: Upload | undefined;
  matchedBy: "id" | "guess" | "match" | "teammate" | "earlier";
}

/** A platform that takes all pages in one zip. */
interface FeedbackLayout {
  zip: string;
  /** Returns the path of each student's page in the zip, or undefined where the platform couldn't give it to her. */
  pathsOf: (recipients: readonly Recipient[]) => (string | undefined)[];
}

/** The paths of a graded folder and its files. A file that wasn't written for this platform is absent. */
interface FilesToPublish {
  out: string;
  gradebook?: string | undefined;
  feedback?: string | undefined;
  /** The folder of the students' pages, unless a zip has them. */
  pages?: string | undefined;
  assignment?: Assignment | undefined;
}
