/** Parses Canvas's submissions: their attempts, who handed them in together, and the attached pages. */
import * as z from "zod";
import { groupsBy } from "../../base/lists";
import { idSchema } from "../connection";
import { parsePageName } from "../page-name";
import type { Attempt, Work } from "../service";

export const time = z.iso.datetime({ offset: true }).transform(Date.parse).nullish();
export const flag = z.boolean().nullish();

const fileSchema = z.object({ id: idSchema, display_name: z.string(), url: z.string(), size: z.number() });

const commentSchema = z.object({
  id: idSchema,
  author_id: idSchema.nullish(),
  attempt: z.number().nullish(),
  attachments: z.array(fileSchema.pick({ display_name: true })).default([]),
});

const attemptSchema = z.object({
  submitted_at: time,
  attachments: z.array(fileSchema).default([]),
  /** The group that handed it in. Its fields are null for a single student. */
  group: z.object({ id: idSchema.nullish(), name: z.string().nullish() }).nullish(),
});

export const submissionSchema = attemptSchema.extend({
  user_id: idSchema,
  attempt: z.number().nullish(),
  cached_due_date: time,
  score: z.number().nullish(),
  entered_score: z.number().nullish(),
  grader_id: idSchema.nullish(),
  posted_at: time,
  excused: flag,
  late: flag,
  late_policy_status: z.string().nullish(),
  custom_grade_status_id: idSchema.nullish(),
  seconds_late: z.number().nullish(),
  submission_comments: z.array(commentSchema).default([]),
  submission_history: z.array(attemptSchema).default([]),
});

export const INCLUDES = "?include[]=submission_comments&include[]=submission_history&include[]=group";

export type Submission = z.infer<typeof submissionSchema>;
type HandIn = z.infer<typeof attemptSchema>;

/**
 * Returns the points that a grader entered. A score without a grader is ignored, because it comes from Canvas's policy
 * for missing work.
 */
export function enteredPoints({ entered_score, score, grader_id }: Submission): number | undefined {
  const points = grader_id ? (entered_score ?? score) : undefined;
  // Canvas adds its deduction back to get this number, which can leave a rounding error.
  return typeof points === "number" ? Number(points.toFixed(6)) : undefined;
}

function fileIdsOf({ attachments }: HandIn): string[] {
  return attachments.map(({ id }) => id).sort();
}

export function versionOf(handIn: HandIn): string {
  return handIn.submitted_at ? [handIn.submitted_at, ...fileIdsOf(handIn)].join(" ") : "";
}

/** Returns her attempts with the group of her newest one, oldest first. */
function attemptsOf(submission: Submission): Attempt[] {
  const earlier = submission.submission_history.filter(
    ({ submitted_at, group }) =>
      submitted_at && submitted_at < submission.submitted_at! && group?.id === submission.group?.id,
  );
  return [...earlier.sort((a, b) => a.submitted_at! - b.submitted_at!), submission].map((each) => ({
    version: versionOf(each),
    submittedAtMs: each.submitted_at!,
    files: each.attachments.map(({ display_name, url, size }) => ({ name: display_name, url, sizeBytes: size })),
  }));
}

export interface TeamWork {
  work: Work;
  team: string;
}

/**
 * Returns each student's work, and the team that she submitted with. Canvas copies a group's attempt to each member of
 * that moment, and she keeps it when she changes groups. So a team is those who have the same files.
 */
export function worksOf(submissions: readonly Submission[]): Map<string, TeamWork> {
  const keyOf = (each: Submission): unknown =>
    each.group?.id ? fileIdsOf(each).join() || `${each.group.id} ${each.submitted_at}` : each;
  const newestFirst = submissions.filter((each) => each.submitted_at).sort((a, b) => b.submitted_at! - a.submitted_at!);
  const taken = new Set<string>();
  const works = new Map<string, TeamWork>();
  for (const authors of groupsBy(newestFirst, keyOf)) {
    const [{ group, user_id }] = authors;
    // The group may have submitted again after these students left it.
    const isGroups = Boolean(group?.id) && !taken.has(group!.id!);
    taken.add(group?.id ?? "");
    const attempts = authors.map(attemptsOf).reduce((longest, each) => (each.length > longest.length ? each : longest));
    const work = {
      owner: isGroups ? `group ${group!.id}` : `user ${user_id}`,
      attempts,
      hasKnownAuthors: true as const,
    };
    const team = isGroups || authors.length > 1 ? (group!.name ?? `Group ${group!.id}`) : "";
    for (const each of authors) works.set(each.user_id, { work, team });
  }
  return works;
}

export interface AttachedPage {
  /** The comment that has it. */
  id: string;
  name: string;
  attempt: number | null | undefined;
  /** Set if the late status became "None" with this page. It has the late days that a grader had typed, if any. */
  waiver: { daysLate: number | undefined } | undefined;
}

/** What follows the hash in a page's name: our record of a waiver, and the number that Canvas adds to a used name. */
const NAME_ENDING = /(?<=-[0-9a-f]{8})(?:-(?:(\d+)-days-)?(late))?(?:-\d+)?(?=\.html$)/;

/**
 * A status "None" that `upload` has set only keeps Canvas from deducting, whereas a grader's waives the deadline. The
 * name of the page that goes with the status tells them apart.
 */
export function withWaiver(name: string, daysLate: number | undefined): string {
  return name.replace(NAME_ENDING, daysLate === undefined ? "-late" : `-${daysLate}-days-late`);
}

/** Returns the pages in the staff's comments, oldest first. A student can attach a file of any name too. */
export function pagesOf({ submission_comments }: Submission, isStudent: (user: string) => boolean): AttachedPage[] {
  return submission_comments
    .filter(({ author_id }) => !isStudent(author_id ?? ""))
    .sort((a, b) => a.id.localeCompare(b.id, "en", { numeric: true }))
    .flatMap(({ id, attempt, attachments }) =>
      attachments.map(({ display_name }) => {
        const [, days, late] = NAME_ENDING.exec(display_name) ?? [];
        const waiver = late ? { daysLate: days ? Number(days) : undefined } : undefined;
        return { id, attempt, name: display_name.replace(NAME_ENDING, ""), waiver };
      }),
    )
    .filter(({ name }) => parsePageName(name));
}
