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
  /** Whether a grade may exceed the maximum. */
  takesBonus: boolean;
  /** Whether the platform deducts points for late work by itself. */
  deductsForLateness: boolean;
  /** A sentence for each setting that rules out an upload. */
  obstacles: string[];
  /** A sentence for each setting that the instructor should know of before she agrees to one. */
  cautions: string[];
}

export interface RemoteFile {
  /** As the student named it, so it may be anything. */
  name: string;
  url: string;
  sizeBytes: number;
}

/** The newest attempt of a student or a team. */
export interface Work {
  /** The same for all who share this work, and for all its attempts. */
  owner: string;
  /** Changes with each new attempt or file. */
  version: string;
  submittedAtMs: number;
  files: RemoteFile[];
  /** Set if the platform shows it for several students who are no team, and can't say whose it is. */
  isUnclaimed?: boolean;
}

export interface Participant {
  /** The platform's number for this user. */
  user: string;
  name: string;
  id: string;
  login: string;
  section: string;
  team: string;
  /** Her own deadline, after overrides and extensions. */
  dueMs: number | undefined;
  /** What her {@link Cell} has as its `version` now. */
  version: string;
  work: Work | undefined;
}

/** A student's entry in the assignment's gradebook column, as the platform has it now. */
export interface Cell {
  user: string;
  name: string;
  /** Changes when she submits. It is "" until she does. */
  version: string;
  /** The points that a grader has entered. */
  points: number | undefined;
  /** The points in the gradebook, after the platform's own deductions. */
  counted: number | undefined;
  /** The file names of the pages (HTML grade reports) that `upload` has attached, oldest first. */
  pages: string[];
  isExcused?: boolean;
  /** Set if the platform can't take a grade for her for another reason, which this gives as a clause. */
  closed?: string | undefined;
  /** Whether the gradebook hides her grade from her. */
  isHidden?: boolean;
  /** Whether the platform's late policy applies to her work. */
  isPenalized?: boolean;
  /** The same for all students whose grade the platform overwrites together with hers. */
  group?: string | undefined;
}

/** Returns a cell's `name`. Two students may have the same name. */
export function labelOf(name: string, login: string | null | undefined): string {
  return login ? `${name} (${login.replace(/@.*/, "")})` : name;
}

/** What a student should get: her points, her report page and a comment. */
export interface Mark {
  points: number;
  /** Whether the points already follow the course's late rule, so that the platform must deduct nothing. */
  isFinal: boolean;
  /** A page can have megabytes, so it is read when it is sent. */
  page: { name: string; read: () => string };
  comment: string;
}

export type OnProgress = (done: number, total: number) => void;

export interface Service {
  readonly assignment: Assignment;
  listParticipants(onProgress: OnProgress): Promise<Participant[]>;
  fetchFile(file: RemoteFile): Promise<Uint8Array>;
  listCells(onProgress: OnProgress): Promise<Cell[]>;
  /** Reads a listed cell again. */
  readCell(user: string): Promise<Cell>;
  /**
   * Writes what a cell lacks of a mark, judging by its last reading. After an error, some of that may have arrived, so
   * read the cell again before another try.
   */
  save(user: string, mark: Mark): Promise<void>;
}

export interface WebPlatform {
  name: string;
  /** Where a teacher gets her access token, as a sentence. */
  tokenAdvice: string;
  /** Returns the usual form of an assignment's address, or undefined if the address isn't one of this platform's. */
  recognize(address: URL): URL | undefined;
  /** @param address as `recognize` returns it */
  open(address: URL, connection: Connection): Promise<Service>;
}
