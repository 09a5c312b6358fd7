/** A row of the table of students, as grades.json stores it. */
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
  /** `id` also covers a login and a team's name. `earlier` means that an older version made the match. */
  matchedBy: z.enum(["id", "guess", "match", "teammate", "earlier"]),
  /** Why the submission's match is only a guess, as a clause that follows "because". */
  guessedBecause: z.string().optional(),
  /** Her team's other submissions, which have the same files. */
  copies: texts.optional(),
});

const publishedSchema = z.object({
  /** The last submission that gave her a grade. */
  submission: z.string().optional(),
  /** Only version 0.9 wrote this, and nothing reads it. */
  hash: z.string().optional(),
  /** Her team at that time, if she had one. */
  team: z.string().optional(),
  /** Set once the instructor has taken that submission from her. */
  isWithdrawn: z.literal(true).optional(),
  /** The last text written into each of her cells, by column. */
  cells: z.record(z.string(), z.string()),
  /** All points ever written into her cells. Any file may have been imported, so any export may have them. */
  points: z.array(z.object({ value: z.number(), state: z.enum(["tested", "by hand", "withdrawn"]) })),
});

export const studentRowSchema = z.object({
  /** Assigned once, and unique in the table. It stays if her name or her login changes. */
  key: z.string(),
  /** The tables that list her now. A student with a published grade keeps her row after she has left both. */
  listedBy: z.array(z.enum(["roster", "gradebook"])),
  /** Her last row in each of them. */
  roster: personSchema.optional(),
  gradebook: personSchema.optional(),
  /** Set if only a guess says that these two rows are one student's. */
  isGuess: z.literal(true).optional(),
  /** Why, as a clause that follows "because". Absent in older grades. */
  guessedBecause: z.string().optional(),
  formerLogins: texts,
  /** She has a grade only if there is exactly one. */
  submissions: z.array(attemptSchema),
  /** Set if a further submission may be hers. */
  isWaiting: z.literal(true).optional(),
  /** Set if the platform says that she has submitted, but the download has nothing of hers. */
  isMissing: z.literal(true).optional(),
  /** Her own extension when the class was last graded. */
  extension: z.string().optional(),
  /** The columns in which the last export takes no grade for her, because she is excused or the grade is locked. */
  closedColumns: texts.optional(),
  published: publishedSchema.optional(),
});

export type StudentRow = z.infer<typeof studentRowSchema>;
export type Attempt = z.infer<typeof attemptSchema>;
export type Published = z.infer<typeof publishedSchema>;
