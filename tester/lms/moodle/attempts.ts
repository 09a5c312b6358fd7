/** Parses one student's attempts at a Moodle assignment, with their files, grades and feedback. */
import * as z from "zod";
import { sha256 } from "../../base/platform/sha256";
import type { Attempt, RemoteFile, Work } from "../service";

const fileSchema = z.object({
  filename: z.string(),
  filepath: z.string(),
  filesize: z.number(),
  fileurl: z.string(),
  timemodified: z.number(),
});

const pluginsSchema = z
  .array(
    z.object({
      type: z.string(),
      fileareas: z.array(z.object({ files: z.array(fileSchema).default([]) })).default([]),
      editorfields: z.array(z.object({ text: z.string(), format: z.coerce.number() })).default([]),
    }),
  )
  .default([]);

export const submissionSchema = z.object({
  attemptnumber: z.number(),
  status: z.string(),
  timemodified: z.number(),
  plugins: pluginsSchema,
});

/** Moodle writes "no grade" as -1, or as an empty text. */
export const pointsSchema = z
  .string()
  .nullish()
  .transform((text) => (parseFloat(text ?? "") >= 0 ? Number(text) : undefined));

const gradeSchema = z.object({ attemptnumber: z.number(), grade: pointsSchema });

/** The answer of `mod_assign_get_submission_status`. */
export const statusSchema = z.object({
  lastattempt: z
    .object({
      submission: submissionSchema.optional(),
      teamsubmission: submissionSchema.optional(),
      submissiongroup: z.number().optional(),
      extensionduedate: z.number().nullish(),
      graded: z.boolean().optional(),
      /** With a marking workflow, its state. */
      gradingstatus: z.string().optional(),
    })
    .optional(),
  feedback: z
    .object({ grade: gradeSchema.optional(), gradefordisplay: z.string().nullish(), plugins: pluginsSchema })
    .optional(),
  previousattempts: z
    .array(z.object({ submission: submissionSchema, grade: gradeSchema.optional(), feedbackplugins: pluginsSchema }))
    .default([]),
});

export type Status = z.infer<typeof statusSchema>;
type Plugins = z.infer<typeof pluginsSchema>;

interface MoodleFile extends RemoteFile {
  folder: string;
  changedAtMs: number;
}

export interface MoodleAttempt {
  number: number;
  /** It is `new` or `reopened` until she uploads something. */
  status: string;
  changedAtMs: number;
  files: MoodleFile[];
  points: number | undefined;
  feedbackFiles: MoodleFile[];
  comment: { text: string; format: number } | undefined;
}

/** Returns at least one attempt, oldest first. A team's member also has an empty submission of her own. */
export function parseAttempts({ lastattempt, feedback, previousattempts }: Status, isTeam: boolean): MoodleAttempt[] {
  const submission = (isTeam ? lastattempt?.teamsubmission : lastattempt?.submission) ?? NO_SUBMISSION;
  const isGraded = feedback?.grade?.attemptnumber === submission.attemptnumber;
  const last = {
    submission,
    grade: isGraded ? feedback.grade : undefined,
    feedbackplugins: isGraded ? feedback.plugins : [],
  };
  return [...previousattempts, last]
    .map(({ submission, grade, feedbackplugins }) => ({
      number: submission.attemptnumber,
      status: submission.status,
      changedAtMs: submission.timemodified * 1_000,
      files: filesIn(submission.plugins),
      points: grade?.grade,
      feedbackFiles: filesIn(feedbackplugins),
      comment: feedbackplugins.find(({ type }) => type === "comments")?.editorfields.at(0),
    }))
    .sort((a, b) => a.number - b.number);
}

const NO_SUBMISSION = { attemptnumber: 0, status: "new", timemodified: 0, plugins: [] };

function filesIn(plugins: Plugins): MoodleFile[] {
  return plugins
    .filter(({ type }) => type === "file")
    .flatMap(({ fileareas }) => fileareas.flatMap(({ files }) => files))
    .map((file) => ({
      name: file.filename,
      folder: file.filepath,
      url: file.fileurl,
      sizeBytes: file.filesize,
      changedAtMs: file.timemodified * 1_000,
    }));
}

/** Whether the student has handed in something, even as a draft. A reopened attempt may have copies of older files. */
export function isMade({ status, files }: Pick<MoodleAttempt, "status" | "files">): boolean {
  return status === "submitted" || (status === "draft" && files.length > 0);
}

export function workOf(attempts: readonly MoodleAttempt[], owner: string): Work | undefined {
  const made = attempts.filter(isMade);
  return made.length === 0
    ? undefined
    : { owner, attempts: made.map(handInOf), isDraft: made.at(-1)!.status === "draft" };
}

function handInOf({ number, changedAtMs, files }: MoodleAttempt): Attempt {
  const stamps = files.map((file) => `${file.folder}${file.name} ${file.sizeBytes} ${file.changedAtMs / 1_000}\n`);
  return {
    version: `${number} ${changedAtMs} ${sha256(stamps.sort()).slice(0, 8)}`,
    submittedAtMs: changedAtMs,
    files: files.map(({ folder, ...file }) => ({ ...file, name: (folder + file.name).slice(1) })),
  };
}
