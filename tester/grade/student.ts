/** A student, as stored in grades. */
import * as z from "zod";

export const studentSchema = z.object({
  name: z.string(),
  id: z.string(),
  login: z.string(),
  section: z.string(),
  /** The roster's further ids and logins, such as an email address. Absent if it has none, and in older grades. */
  aliases: z.array(z.string()).optional(),
  /**
   * How many submissions the student has. Set only if there are several, in which case none counts as the student's
   * grade.
   */
  submissions: z.number().int().min(2).optional(),
});

/** A field is empty if the roster doesn't have it. */
export type Student = z.infer<typeof studentSchema>;

/** Returns the best available key to distinguish a student from the rest of the class. */
export function studentKey({ login, id, name }: Pick<Student, "name" | "id" | "login">): string {
  return login || id || name;
}

/** Whether all of `students` are among `others`. The two may come from rosters with different columns. */
export function areAmong(students: readonly Student[], others: readonly Student[]): boolean {
  const isSame = (one: Student, other: Student): boolean => {
    const shared = (["id", "login"] as const).filter((field) => one[field] !== "" && other[field] !== "");
    return shared.length === 0
      ? one.name !== "" && one.name === other.name
      : shared.some((field) => one[field] === other[field]);
  };
  return students.every((student) => others.some((other) => isSame(student, other)));
}

export const NO_SUBMISSION = "no-submission-";

/** Returns what stands for the submission's name if a student submitted nothing. */
export function absenteeName(student: Pick<Student, "name" | "id" | "login">): string {
  return NO_SUBMISSION + studentKey(student);
}

/** Returns the note on each submission of a student who has several. */
export function severalSubmissionsInWords({ name, login, id, submissions }: Student): string {
  return `${name || login || id} has ${submissions} submissions, and gets no grade until the instructor chooses one.`;
}

/** The fields that describe a student in a table. */
export const STUDENT_COLUMNS = ["name", "id", "login", "section"] as const;
