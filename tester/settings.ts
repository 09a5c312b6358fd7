/**
 * The types of the settings in raftlab.config.ts.
 *
 * The settings are compiled in. A file that is read at startup would be easier to change, but a token would silently
 * replay a different run under other settings. If courses edited the kit's own files instead, the students' texts would
 * keep the old numbers. Reconsider this if courses want to change settings without a build. The bounds could become an
 * argument of a run, and part of its trace.
 */

/** A limit that submissions must meet, and the rationale for its value. */
interface Bound {
  is: number;
  because: string;
}

/**
 * The time limits in milliseconds, and the message limit, for every correct program. The READMEs state the same
 * numbers.
 */
export interface Bounds {
  /** The time to elect a leader if no messages are lost. */
  leaderWithinMs: Bound;
  /** The time to elect a leader on a lossy network. */
  leaderUnderLossWithinMs: Bound;
  /** The time to agree on a command, once there is a leader, if no messages are lost. */
  agreeWithinMs: Bound;
  /** The time to agree on a command on a lossy network. */
  agreeUnderLossWithinMs: Bound;
  /** The number of messages per second that an idle leader may send to each peer. */
  quietMessagesASecond: Bound;
}

/** Standard Raft, or a dialect with one rule changed, so that solutions from other courses don't pass. */
export type RaftRules =
  | "raft"
  | "raft-by-threes"
  | "raft-own-terms"
  | "raft-no-ops"
  | "raft-renamed"
  | "raft-tie-breaker";

/**
 * Limits what the tests require: `all` means everything that the kit can check, and `go-labs` means only what MIT's
 * labs require. `auto` is like `all`, except that a submission that isn't in TypeScript gets the scope of that
 * language's usual course.
 */
export type Scope = "auto" | "all" | "go-labs";

/** Overrides for the values in a test's own file. */
export interface TestSettings {
  /** A test with 0 points is still run and reported, but doesn't affect the grade. */
  points?: number;
  /** The number of seeds during development. */
  quick?: number;
  /** The number of seeds for grading. */
  grade?: number;
}

/** The defaults for the options of `raftlab grade`. */
export interface Grading {
  /** The weight of each lab part in the total. A part that isn't listed is graded only if `--labs` names it. */
  labs: Readonly<Record<string, number>>;
  /** Whether a safety violation or a failed extra run costs a percentage of the lab part's points. */
  deductions: boolean;
  pages: {
    /** Which failed runs get a timeline page: the first of each mistake, all, or none. */
    timelines: "first" | "all" | "none";
  };
  late: {
    /**
     * The deadline of each lab part, such as 2026-10-01 23:59. If several parts are graded together, the latest one
     * applies.
     */
    due: Readonly<Record<string, string>>;
    /** The penalty for each late day, as a percentage of the points earned. */
    percentADay: number;
    /** A submission counts as this many minutes earlier than it was. The default is 0. */
    graceMinutes?: number;
    /** The course's time zone, such as America/Chicago, for times that name none. */
    timeZone?: string;
  };
}

/** The exports of raftlab.config.ts in a course folder. A setting that is left out has the kit's default. */
export interface CourseSettings {
  bounds: Partial<Bounds>;
  raft: RaftRules;
  scope?: Scope;
  tests: Readonly<Record<string, TestSettings>>;
  grading: Partial<Pick<Grading, "labs" | "deductions">> & {
    [Group in "pages" | "late"]?: Partial<Grading[Group]>;
  };
  /** The URL of the course's playground, or "" if it has none. */
  playground: string;
  /**
   * The lab parts whose solution students get on purpose, such as `["2a"]`, once a later part is released. A single
   * test, such as `"2c/figure-8"`, may be named too, if that solution happens to pass it.
   */
  givenAway?: readonly string[];
  /** Your starter files and the site's added files, each with its hash. `handout` and `site` print this line. */
  approvedFiles?: readonly string[];
}
