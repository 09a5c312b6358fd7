/** The file that `raftlab download` writes beside the submissions. It has what the platform knows about them. */
import { dirname, join } from "node:path";
import * as z from "zod";
import { listFolder } from "../../../base/disk";
import { indexBy } from "../../../base/index-by";
import { FileError } from "../../../base/platform/text-file";
import { tryParseJson } from "../../../base/text/json";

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

const attemptSchema = z.object({
  folder: z.string().regex(/^\.earlier\/[\p{L}\p{N}][\p{L}\p{N}_.-]*$/u),
  /** It tells the next download whether the folder is up to date. */
  version: z.string(),
  submitted: time.optional(),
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

const classFileSchema = z.object({
  format: z.literal("raftlab/download/1"),
  url: z.string(),
  title: z.string(),
  maximum: z.number(),
  due: time.optional(),
  students: z.array(studentSchema),
  submissions: z.array(submissionSchema),
  /** The submissions that the platform no longer has. Their files are among the earlier attempts. */
  removed: z.array(submissionSchema.required({ earlier: true })).optional(),
});

export type Facts = z.infer<typeof factsSchema>;
export type StoredAttempt = z.infer<typeof attemptSchema>;
export type StoredSubmission = z.infer<typeof submissionSchema> & { earlier: StoredAttempt[] };
export type ClassFile = Omit<z.infer<typeof classFileSchema>, "submissions"> & { submissions: StoredSubmission[] };

/** @param file its path @throws FileError */
export function parseClassFile(text: string, file: string): ClassFile {
  const { data } = classFileSchema.safeParse(tryParseJson(text));
  if (data === undefined) throw new FileError(`${file} is damaged. Run raftlab download again, into a new folder.`);
  const names = listFolder(join(dirname(file), EARLIER_FOLDER));
  const folders = new Set(data.submissions.map(({ folder }) => folder));
  // Version 0.12 didn't list the earlier attempts. It named them FOLDER, FOLDER-2 and so on, and forgot their times.
  const unlisted = (folder: string): StoredAttempt[] =>
    names
      .filter((name) => name === folder || (name.replace(/-\d+$/, "") === folder && !folders.has(name)))
      .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))
      .map((name) => ({ folder: `${EARLIER_FOLDER}/${name}`, version: name, missing: [] }));
  const submissions = data.submissions.map((each) => ({ ...each, earlier: each.earlier ?? unlisted(each.folder) }));
  return { ...data, submissions };
}

/** The platforms show a deadline without seconds, so it includes its whole minute, as one that is typed does. */
export function deadlineAt(time: string | number): number {
  return new Date(time).setUTCSeconds(59, 0);
}

/** Returns the name by which `--match` discards an attempt. @param index from 0, oldest first */
export function attemptName(folder: string, index: number): string {
  return `${folder}@${index + 1}`;
}

const versionSchema = z.object({ folder: z.string(), version: z.string() });

/** The part of the file that a graded folder saves. One of version 0.12 has only each student's user and version. */
export const originSchema = z.object({
  url: z.string(),
  maximum: z.number(),
  students: z.array(studentSchema.omit({ name: true, id: true, login: true, section: true }).partial({ team: true })),
  submissions: z.array(versionSchema.extend({ earlier: z.array(versionSchema).optional() })).default([]),
});

export type Origin = z.infer<typeof originSchema>;

/** Version 0.12 saved no folders or teams. A student's saved version still shows which submission was hers. */
function withFolders(before: Origin, now: ClassFile): Origin {
  if (before.students.some(({ team }) => team !== undefined)) return before;
  const saved = indexBy(before.students, "version");
  const submissions = [...Map.groupBy(now.submissions, ({ version }) => version)].flatMap(([version, same]) =>
    same.length === 1 && saved.has(version) ? same : [],
  );
  const students = before.students.map((student) => {
    const folder = submissions.find(({ version }) => version === student.version)?.folder;
    return { ...student, folder, team: folder && now.students.find((each) => each.folder === folder)?.team };
  });
  return { ...before, students, submissions };
}

/**
 * A team is the people who submitted together. So work that hasn't changed since an earlier download keeps the students
 * that it had then, whichever groups they are in now.
 */
export function withTeamsKept(now: ClassFile, saved: Origin | undefined): ClassFile {
  if (saved === undefined) return now;
  const before = withFolders(saved, now);
  const students = indexBy(before.students, "user");
  const submissions = indexBy(before.submissions, "folder");
  const unchanged = new Set<string | undefined>(
    now.submissions
      .filter(
        ({ folder, version, hasKnownAuthors }) => !hasKnownAuthors && submissions.get(folder)?.version === version,
      )
      .map(({ folder }) => folder),
  );
  const keep = (student: ClassFile["students"][number]): typeof student => {
    const { folder, team = "" } = students.get(student.user) ?? {};
    if (student.folder === folder || (student.folder !== undefined && !unchanged.has(student.folder))) return student;
    const hasMoved = team !== student.team && team !== "" && unchanged.has(folder);
    return hasMoved ? { ...student, folder, team } : { ...student, folder: undefined };
  };
  return { ...now, students: now.students.map(keep) };
}
