/** A student, as stored in grades. */
import * as z from "zod";

export const studentSchema = z.object({
  name: z.string(),
  id: z.string(),
  login: z.string(),
  section: z.string(),
  /** The roster's further ids and logins, such as an email address. Absent if it has none. */
  aliases: z.array(z.string()).optional(),
  /** Set if a classmate has the same name, so that a message must add her login or id. */
  hasNamesake: z.literal(true).optional(),
  /** The student's key in the table of students. Absent if it is what {@link studentKey} would return anyway. */
  key: z.string().optional(),
  /**
   * How many submissions the student has. Set only if there are several, in which case none counts as the student's
   * grade.
   */
  submissions: z.number().int().min(2).optional(),
});

/** A field is empty if the roster doesn't have it. */
export type Student = z.infer<typeof studentSchema>;

type Keyed = Pick<Student, "name" | "id" | "login" | "key">;

/** Returns the key that distinguishes a student from the rest of the class. */
export function studentKey({ key, login, id, name }: Keyed): string {
  return key ?? (login || id || name);
}

export const NO_SUBMISSION_PREFIX = "no-submission-";

/** Returns what stands for the submission's name if a student submitted nothing. */
export function absenteeName(student: Keyed): string {
  return NO_SUBMISSION_PREFIX + studentKey(student);
}

/** Returns the note on each submission of a student who has several. */
export function severalSubmissionsInWords({ name, login, id, submissions }: Student): string {
  return `${name || login || id} has ${submissions} submissions, and gets no grade until the instructor chooses one.`;
}

/** The fields that describe a student in a table. */
export const STUDENT_COLUMNS = ["name", "id", "login", "section"] as const;
