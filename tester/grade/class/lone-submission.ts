/**
 * Helpers for `grade-one`, which grades a single upload, as in an autograder. Without a class's download and roster, it
 * must work out for itself how late the upload is, and how the lab parts are weighted.
 */
import type { Listener } from "../listener";
import { type Grade, describeZodError } from "../result";
import { withLatenessAndWeights } from "../sheet";
import { isSameDeadline, latenessOf, timeInWords, type LateRule } from "../time/deadline";
import { deadlineInWords, lateRuleFrom } from "../rules";
import type { Rules } from "../options";
import { zoneNamed } from "../time/zone";
import { courseSettings } from "../settings";
import type { Lateness } from "../../score/corrections";
import * as z from "zod";
import { tryParseJson } from "../../base/text/json";
import { readUserText } from "../../base/user-path";
import { UsageError } from "../../base/usage-error";
import { parseMoment } from "../time/parse-date";

/** Returns the function that adds the weights and the lateness to the results of the tests. @throws UsageError */
export function prepareWeightsAndLateness(
  options: Rules & { submitted?: string | undefined },
  listener: Listener,
): (grade: Grade) => Grade {
  const { lateness, notes = [] } = computeLateness(options, listener);
  const worth = courseSettings().grading.labs;
  return (grade) => withLatenessAndWeights({ ...grade, notes: [...notes, ...grade.notes] }, lateness, worth);
}

function computeLateness(
  options: Rules & { submitted?: string | undefined },
  listener: Listener,
): { lateness?: Lateness | undefined; notes?: string[] } {
  const late = lateRuleFrom(options, zoneNamed(options.timeZone));
  if (late.dueMs === undefined) return {};
  if (options.submitted === undefined) {
    if (late.percentADay > 0) listener.note("Without --submitted, no late days are counted.");
    return {};
  }
  const {
    submittedAtMs,
    classDueMs = late.dueMs,
    extendedToMs = classDueMs,
  } = readSubmissionTime(options.submitted, late);
  const [graderDeadline, platformDeadline] = [late.dueMs, classDueMs].map((ms) => timeInWords(ms, late.zone));
  // The student reads this too, because an instructor rarely opens the autograder's log.
  const notes = isSameDeadline(late.dueMs, classDueMs)
    ? []
    : [
        `Gradescope's due date is ${platformDeadline}, but this grader's deadline is ${graderDeadline}. The later one counts.`,
      ];
  for (const sentence of [deadlineInWords(options), ...notes]) listener.note(sentence);
  const dueMs = Math.max(late.dueMs, extendedToMs);
  return { lateness: latenessOf({ submittedAtMs, extension: "" }, { ...late, dueMs }), notes };
}

interface SubmissionTime {
  submittedAtMs: number;
  /** The class's deadline on the platform. */
  classDueMs?: number | undefined;
  /** The deadline that the platform gives this student instead of the class's, if it is later. */
  extendedToMs?: number | undefined;
}

/** Gradescope's metadata can be large, because it lists all earlier submissions with their results. */
const METADATA_BYTES_MAX = 256 * 1024 * 1024;

/** A time in milliseconds, rounded down to whole seconds like the other times in a grading. */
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
export function readSubmissionTime(typed: string, late: LateRule): SubmissionTime {
  if (typed.endsWith(".json")) return readTimeFromMetadata(typed);
  const submittedAtMs = parseMoment(typed, late);
  if (submittedAtMs !== undefined) return { submittedAtMs };
  throw new UsageError(
    `--submitted takes a time, such as 2026-12-07T21:12+01:00, or Gradescope's submission_metadata.json, not "${typed}".`,
  );
}

/** A team gets its members' longest extension. */
function readTimeFromMetadata(file: string): SubmissionTime {
  const read = metadataSchema.safeParse(tryParseJson(readUserText(file, METADATA_BYTES_MAX)));
  if (!read.success) throw new UsageError(`${file} isn't Gradescope's metadata (${describeZodError(read.error)}).`);
  const { created_at: submittedAtMs, assignment, users } = read.data;
  const own = (users ?? []).flatMap((user) => user.assignment?.due_date ?? []);
  const classDueMs = assignment?.due_date ?? undefined;
  const extended = own.filter((dueMs) => dueMs > (classDueMs ?? 0));
  return { submittedAtMs, classDueMs, extendedToMs: extended.length === 0 ? undefined : Math.max(...extended) };
}
