/** The file that `raftlab download` writes beside the submissions. It has what the platform knows about them. */
import * as z from "zod";
import { FileError } from "../../../base/platform/text-file";
import { tryParseJson } from "../../../base/text/json";

export const CLASS_FILE = "raftlab-download.json";

export const CLASS_FILE_BYTES_MAX = 32 * 2 ** 20;

const time = z.iso.datetime({ offset: true });

const studentSchema = z.object({
  /** The platform's number for this user. */
  user: z.string(),
  name: z.string(),
  id: z.string(),
  login: z.string(),
  section: z.string(),
  team: z.string(),
  /** Her own deadline. Absent if she has none. */
  due: time.optional(),
  /** The folder of her submission. */
  folder: z.string().optional(),
  /** Lets `raftlab upload` detect that she has submitted again since the download. */
  version: z.string(),
});

const submissionSchema = z.object({
  folder: z.string().regex(/^[\p{L}\p{N}][\p{L}\p{N}_-]*$/u),
  /** With `version`, it tells the next download whether the folder is up to date. */
  owner: z.string(),
  version: z.string(),
  submitted: time,
  /** The files that the download hasn't fetched. */
  missing: z.array(z.string()),
});

const classFileSchema = z.object({
  format: z.literal("raftlab/download/1"),
  url: z.string(),
  title: z.string(),
  maximum: z.number(),
  due: time.optional(),
  students: z.array(studentSchema),
  submissions: z.array(submissionSchema),
});

export type ClassFile = z.infer<typeof classFileSchema>;

/** @param file its name, for a message @throws FileError */
export function parseClassFile(text: string, file: string): ClassFile {
  const read = classFileSchema.safeParse(tryParseJson(text));
  if (read.success) return read.data;
  throw new FileError(`${file} is damaged. Run raftlab download again, into a new folder.`);
}

/** The part of the file that a grades folder saves for `raftlab upload`. */
export const originSchema = z.object({
  url: z.string(),
  students: z.array(studentSchema.pick({ user: true, version: true })),
});
