/**
 * A row of the table of students, as grades.json stores it: one person, with her entries in the roster and the
 * gradebook, her submissions, and what was published for her.
 */
import * as z from "zod";

const texts = z.array(z.string()).readonly();

const personSchema = z.object({
  name: z.string(),
  id: z.string(),
  login: z.string(),
  section: z.string(),
  team: z.string(),
  handles: texts,
  ids: texts,
  logins: texts,
  canvasId: z.string(),
  participant: z.string(),
  submissionNames: texts,
  github: z.string().optional(),
});

const attemptSchema = z.object({
  /** The submission's name. */
  name: z.string(),
  hash: z.string(),
  /** The time that counts, in ISO 8601. Absent if it is unknown, or if there is no deadline. */
  time: z.string().optional(),
  /** `id` also covers a login and a team's name. `earlier` means that the grades didn't record how. */
  matchedBy: z.enum(["id", "guess", "match", "teammate", "earlier"]),
  /** Why the submission's match is only a guess, as a clause that follows "because". */
  guessedBecause: z.string().optional(),
  /** The other submissions of the student's team, which have the same files. */
  copies: texts.optional(),
});

const publishedSchema = z.object({
  /** The last submission that gave the student a grade. */
  submission: z.string().optional(),
  /** Its folder in Gradescope's export. */
  entry: z.string().optional(),
  /** This is only kept as it was stored. */
  hash: z.string().optional(),
  /** The student's team at that time, if any. */
  team: z.string().optional(),
  /** Set once the instructor has taken that submission from the student. */
  isWithdrawn: z.literal(true).optional(),
  /** The last text written into each of the student's cells, by column. */
  cells: z.record(z.string(), z.string()),
  /** All points ever written into the student's cells. Any file may have been imported, so any export may have them. */
  points: z.array(z.object({ value: z.number(), state: z.enum(["tested", "by hand", "withdrawn"]) })),
});

export const studentRowSchema = z.object({
  /** Assigned once, and unique in the table. It stays if the student's name or login changes. */
  key: z.string(),
  /** The tables that list the student now. A row with a published grade stays after the student has left both. */
  listedBy: z.array(z.enum(["roster", "gradebook"])),
  /** The student's last row in each of them. */
  roster: personSchema.optional(),
  gradebook: personSchema.optional(),
  /** Set if only a guess says that these two rows are one student's. */
  isGuess: z.literal(true).optional(),
  /** Why, as a clause that follows "because". */
  guessedBecause: z.string().optional(),
  formerLogins: texts,
  /** The student has a grade only if there is exactly one. */
  submissions: z.array(attemptSchema),
  /** Set if a submission whose author is in doubt may be this student's. */
  isWaiting: z.literal(true).optional(),
  /** Set if the platform says that the student has submitted, but the download lacks that work. */
  isMissing: z.literal(true).optional(),
  /** The student's deadline in the last grading, unless it was the class's. It may also be a length, as in `3 days`. */
  extension: z.string().optional(),
  /** The columns in which the last export takes no grade, because the student is excused or the grade is locked. */
  closedColumns: texts.optional(),
  published: publishedSchema.optional(),
});

export type StudentRow = z.infer<typeof studentRowSchema>;
export type Attempt = z.infer<typeof attemptSchema>;
export type Published = z.infer<typeof publishedSchema>;
