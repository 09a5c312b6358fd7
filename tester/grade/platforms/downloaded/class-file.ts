/** The file that `raftlab download` writes beside the submissions. It has what the platform knows about them. */
import { dirname, join } from "node:path";
import * as z from "zod";
import { FileError } from "../../../base/platform/text-file";
import { tryParseJson } from "../../../base/text/json";
import { withEarlierAttempts } from "../../folder/upgrade/older-downloads";

export const CLASS_FILE = "raftlab-download.json";

export const CLASS_FILE_BYTES_MAX = 32 * 2 ** 20;

/** The subfolder for the attempts that a newer one has replaced. */
export const EARLIER_FOLDER = ".earlier";

const time = z.iso.datetime({ offset: true });

/** What a student's grade rests on. `raftlab upload` sends it only while the platform has the same. */
const factsSchema = z.object({
  /** Changes when she submits. It is "" until she does. */
  version: z.string(),
  team: z.string(),
  /** Her own deadline. Absent if she has none. */
  due: time.optional(),
  /** Set if a grader has waived her deadline. */
  isWaived: z.literal(true).optional(),
  /** The late days that a grader has typed on the platform. */
  daysLate: z.number().optional(),
  /** Set if the platform's own late penalty applies to her. */
  isPenalized: z.literal(true).optional(),
  /** The name of the last page that she was sent. */
  page: z.string().optional(),
});

const studentSchema = factsSchema.extend({
  /** The platform's number for this user. */
  user: z.string(),
  name: z.string(),
  id: z.string(),
  login: z.string(),
  section: z.string(),
  /** The folder of her submission. */
  folder: z.string().optional(),
});

export const attemptSchema = z.object({
  folder: z.string().regex(/^\.earlier\/[\p{L}\p{N}][\p{L}\p{N}_.-]*$/u),
  /** It tells the next download whether the folder is up to date. */
  version: z.string(),
  /** For git, when a fetch first saw it. */
  submitted: time.optional(),
  /** For git, when the last fetch that didn't see it began. Absent if there was none. */
  after: time.optional(),
  commit: z.string().optional(),
  /** When each file last changed, if that was before the attempt. */
  changed: z.record(z.string(), time).optional(),
  /** The files that the download hasn't fetched. */
  missing: z.array(z.string()),
});

const submissionSchema = attemptSchema.extend({
  folder: z.string().regex(/^[\p{L}\p{N}][\p{L}\p{N}_-]*$/u),
  owner: z.string(),
  submitted: time,
  /** Set if the platform knows who submitted it, even after the teams change. */
  hasKnownAuthors: z.literal(true).optional(),
  /** Oldest first. */
  earlier: z.array(attemptSchema).optional(),
});

const repositorySchema = z.object({
  /** Its address, without the protocol and the user. */
  place: z.string(),
  folder: submissionSchema.shape.folder,
  /** When its last successful fetch began. */
  fetched: time.optional(),
  /** Why its last fetch failed, as a clause. */
  failure: z.string().optional(),
  /** Why its work can't be graded, and how to settle that. */
  problem: z.string().optional(),
});

const classFileSchema = z.object({
  format: z.literal("raftlab/download/1"),
  /** For git, the branch. */
  url: z.string(),
  title: z.string(),
  /** Absent for git. */
  maximum: z.number().optional(),
  /** The roster's path starts at the class folder. */
  git: z.object({ roster: z.string(), repositories: z.array(repositorySchema) }).optional(),
  due: time.optional(),
  students: z.array(studentSchema),
  submissions: z.array(submissionSchema),
  /** The submissions that the platform no longer has. Their files are among the earlier attempts. */
  removed: z.array(submissionSchema.required({ earlier: true })).optional(),
});

export type Facts = z.infer<typeof factsSchema>;
export type Repository = z.infer<typeof repositorySchema>;
export type StoredAttempt = z.infer<typeof attemptSchema>;
export type StoredSubmission = z.infer<typeof submissionSchema> & { earlier: StoredAttempt[] };
export type ClassFile = Omit<z.infer<typeof classFileSchema>, "submissions"> & { submissions: StoredSubmission[] };

/** @param file its path @throws FileError */
export function parseClassFile(text: string, file: string): ClassFile {
  const { data } = classFileSchema.safeParse(tryParseJson(text));
  if (data === undefined) throw new FileError(`${file} is damaged. Run raftlab download again, into a new folder.`);
  return { ...data, submissions: withEarlierAttempts(data.submissions, join(dirname(file), EARLIER_FOLDER)) };
}

/** The platforms show a deadline without seconds, so it includes its whole minute, as one that is typed does. */
export function deadlineAt(time: string | number): number {
  return new Date(time).setUTCSeconds(59, 0);
}

/** The part of the file that a graded folder saves. */
export const originSchema = z.object({
  url: z.string(),
  maximum: z.number(),
  students: z.array(studentSchema.omit({ name: true, id: true, login: true, section: true }).partial({ team: true })),
  submissions: z.array(z.object({ folder: z.string(), version: z.string() })).default([]),
});

export type Origin = z.infer<typeof originSchema>;
