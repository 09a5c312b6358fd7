/** A student, as grades name them. */
import * as z from "zod";

export const studentSchema = z.object({
  name: z.string(),
  id: z.string(),
  login: z.string(),
  section: z.string(),
  /** How many submissions are this student's, if there are several. None of them is then the student's grade. */
  submissions: z.number().int().min(2).optional(),
});

/** As the roster has it; what it doesn't have is empty. */
export type Student = z.infer<typeof studentSchema>;

/** What tells a student from the others of a class, as far as the roster has it. */
export function studentKey({ login, id, name }: Student): string {
  return login || id || name;
}
