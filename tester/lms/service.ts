/**
 * The interface that `raftlab download` and `raftlab upload` need from a learning platform's web service. canvas/ and
 * moodle/ implement it.
 */
import type { Connection } from "./connection";

export interface Assignment {
  title: string;
  /** The assignment's full points. */
  maximum: number;
  dueMs: number | undefined;
  /** How the instructor turns off the platform's late penalty, as a clause. Absent if `save` can waive it. */
  howToEndPenalty?: string;
  /** A sentence for each setting that rules out an upload. */
  obstacles: string[];
  /** A sentence for each setting that the instructor should know of before she agrees to one. */
  cautions: string[];
}

export interface RemoteFile {
  /** As the student or the platform named it, so it may be anything. */
  name: string;
  url: string;
  sizeBytes: number;
  /** Set if a file can be older than its attempt. */
  changedAtMs?: number;
}

export interface Attempt {
  /** Changes with each new attempt or file. */
  version: string;
  submittedAtMs: number;
  files: RemoteFile[];
}

/** What a student or a team has handed in. */
export interface Work {
  /** The same for all who submitted this work together. */
  owner: string;
  /** At least one, oldest first. */
  attempts: Attempt[];
  isDraft?: boolean;
  /** Set if the platform gives each author a copy, so that it knows them even after the teams change. */
  hasKnownAuthors?: true;
  /** Set if the platform shows it for several students who are no team, and can't say whose it is. */
  isUnclaimed?: boolean;
}

/** A student, her work and her entry in the assignment's gradebook column, as the platform has them now. */
export interface Cell {
  /** The platform's number for this user. */
  user: string;
  name: string;
  id: string;
  login: string;
  section: string;
  /** The team that she submitted with, or else her present one. */
  team: string;
  /** Her own deadline, after overrides and extensions. Undefined if she has none, or if it is waived. */
  dueMs: number | undefined;
  /** Set if a grader has waived her deadline, so that the course's doesn't count either. */
  isWaived?: true | undefined;
  /** The late days that a grader has typed. They replace the time of her work. */
  daysLate?: number | undefined;
  /** Changes when she submits. It is "" until she does. */
  version: string;
  work: Work | undefined;
  /** Set if her present or former team has work that the platform doesn't show as hers. */
  isOutsider: boolean;
  /** The points that a grader has entered. */
  points: number | undefined;
  /** The points of an earlier attempt, if the gradebook has dropped them because a new one was opened. */
  formerPoints?: number | undefined;
  /** The points in the gradebook, after the platform's own deductions. */
  counted: number | undefined;
  /** The file names of the pages (HTML grade reports) that `upload` has attached, oldest first. */
  pages: string[];
  isExcused?: boolean;
  /** Set if the gradebook fixes her points, so that only her page can change. */
  isLocked?: boolean;
  /** Set if her grade is at a stage of the platform's workflow, such as "released", that a correction must leave. */
  frozenStage?: string | undefined;
  /** Set if it is at the stage through which a correction passes. It is then out of the gradebook. */
  isInReview?: boolean;
  /** Set if each write may open her next attempt, so that points and page must go up in one. */
  takesOneWrite?: boolean;
  /** Set if the platform can't take a grade for her for another reason, which this gives as a clause. */
  closed?: string | undefined;
  /** Set if she wouldn't see a new grade at once. The clause follows "until". */
  hiddenUntil?: string | undefined;
  /** Set if she must not get a page yet. The clause follows "until". */
  pageWaitsUntil?: string | undefined;
  /** Set if the platform doesn't show her feedback, so that `pages` is empty. */
  unseen?: Unseen | undefined;
  /** Whether the platform's late penalty applies to her work. */
  isPenalized: boolean;
  /** Set if the gradebook still deducts a penalty that no longer applies. Saving her grade again ends that. */
  hasOldPenalty?: boolean;
  /** The same for all students whose grade the platform overwrites together with hers. */
  group?: string | undefined;
}

export interface Unseen {
  /** Changes whenever someone saves her grade or feedback. It is "" until then. */
  stamp: string;
  /** Set if she has points, and the platform doesn't show those either. */
  hasPoints: boolean;
}

interface Page {
  name: string;
  /**
   * A page can have megabytes, so it is read when it is sent.
   *
   * @param seenPoints the points of the last page that she could see
   */
  read: (seenPoints?: number) => string;
}

/** What a student should get: her points, her report page and a comment. */
export interface Mark {
  points: number;
  /** Whether the points already follow the course's late rule, so that the platform must deduct nothing. */
  isFinal: boolean;
  page: Page;
  /** Set if only the points change, and all feedback stays as it is. */
  keepsFeedback?: boolean;
  comment: string;
  /** Returns clauses that say why she no longer has the points that she had `before`. */
  explain(before: number | undefined): string[];
}

export type OnProgress = (done: number, total: number) => void;

export interface Service {
  readonly assignment: Assignment;
  listCells(onProgress: OnProgress): Promise<Cell[]>;
  /** Reads a listed cell again. */
  readCell(user: string): Promise<Cell>;
  fetchFile(file: RemoteFile): Promise<Uint8Array>;
  /** Writes only the points. It keeps what other graders have attached. */
  savePoints(user: string, points: number): Promise<void>;
  /** Moves her grade, with these points, back to the `frozenStage` that it had. */
  restoreStage?(user: string, points: number | undefined, stage: string): Promise<void>;
  /**
   * Writes what a cell lacks of a mark, judging by its last reading. After an error, some of that may have arrived, so
   * read the cell again before another try.
   */
  save(user: string, mark: Mark): Promise<void>;
}

export interface WebPlatform {
  name: string;
  /** Whether a grade may exceed the maximum. */
  takesBonus: boolean;
  /** Where a teacher gets her access token, as a sentence. */
  tokenAdvice: string;
  /** Returns the usual form of an assignment's address, or undefined if the address isn't one of this platform's. */
  recognize(address: URL): URL | undefined;
  /** @param address as `recognize` returns it */
  open(address: URL, connection: Connection): Promise<Service>;
}
