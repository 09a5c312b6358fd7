/** Reads `grade-one --submitted`: the time of a submission, as its platform gives it. */
import * as z from "zod";
import { parsedJson } from "../../base/text/json";
import { typedText } from "../../base/typed-path";
import { UsageError } from "../../base/usage-error";
import { objectionIn } from "../result";
import type { LateRule } from "../time/deadline";
import { momentFrom } from "../time/parse-date";

export interface SubmissionTime {
  submittedAtMs: number;
  /** The deadline that the platform gives this student instead of the class's, if it is later. */
  extendedToMs?: number | undefined;
}

/** The file lists all earlier submissions with their results. */
const METADATA_BYTES_MAX = 256 * 1024 * 1024;

/** Other times in a grading have whole seconds too. */
const instant = z.iso.datetime({ offset: true }).transform((text) => Math.floor(Date.parse(text) / 1_000) * 1_000);

/** Instructors enter a due date to the minute, and it includes that whole minute, as it does on a roster. */
const deadline = instant.transform((ms) => (ms % 60_000 === 0 ? ms + 59_000 : ms));
const dates = z.object({ due_date: deadline.nullish() }).nullish();

/**
 * Gradescope's submission_metadata.json. A user's own `assignment` has the extension. Only an active submission has
 * users.
 */
const metadataSchema = z.object({
  created_at: instant,
  assignment: dates,
  users: z.array(z.object({ assignment: dates })).nullish(),
});

/** @param typed a time, or the path of Gradescope's metadata @throws UsageError */
export function submissionTimeFrom(typed: string, late: LateRule): SubmissionTime {
  if (typed.endsWith(".json")) return timeInMetadata(typed);
  const submittedAtMs = momentFrom(typed, late);
  if (submittedAtMs !== undefined) return { submittedAtMs };
  throw new UsageError(
    `--submitted takes a time, such as 2026-12-07T21:12+01:00, or Gradescope's submission_metadata.json, not "${typed}".`,
  );
}

/** A team gets its members' longest extension. */
function timeInMetadata(file: string): SubmissionTime {
  const read = metadataSchema.safeParse(parsedJson(typedText(file, METADATA_BYTES_MAX)));
  if (!read.success) throw new UsageError(`${file} isn't Gradescope's metadata (${objectionIn(read.error)}).`);
  const { created_at: submittedAtMs, assignment, users } = read.data;
  const own = (users ?? []).flatMap((user) => user.assignment?.due_date ?? []);
  const extended = own.filter((dueMs) => dueMs > (assignment?.due_date ?? Infinity));
  return { submittedAtMs, extendedToMs: extended.length === 0 ? undefined : Math.max(...extended) };
}
