/**
 * A bug hunt's answer key, with each student's buggy program. `raftlab hunt` writes it, and `raftlab grade` reads it.
 */
import { parsedJson } from "../../base/text/json";
import { parseStored } from "../../base/text/stored";
import { sha256 } from "../../base/platform/sha256";
import { typedText } from "../../base/typed-path";
import { UsageError } from "../../base/usage-error";
import { stringify } from "csv-stringify/sync";
import * as z from "zod";
import { Roster } from "../roster/roster";
import { STUDENT_COLUMNS, studentSchema, type Student } from "../student";
import { objectionIn } from "../result";
import type { KnownStudent } from "../roster/match/directory";
import { sameStudent } from "../roster/match/same-student";

const exerciseSchema = z.strictObject({
  student: studentSchema,
  /** The student's folder inside `students/`. */
  folder: z.string(),
  /** The program's name in the bank of buggy programs. */
  bug: z.string(),
  /** A one-sentence description of the bug. */
  sin: z.string(),
  /** The accepted answers: the planted rule first, then other rules that the bug also breaks. */
  rules: z.array(z.string()).min(1),
  /** The token of a run that the bug causes to fail. */
  token: z.string(),
  /** The program, as it was handed out. */
  program: z.string(),
});

export type Exercise = z.infer<typeof exerciseSchema>;

const huntKeySchema = z.strictObject({
  format: z.literal("raftlab/hunt/1"),
  /** The lab part whose tests the fixed program must pass. */
  lab: z.string(),
  /** The fingerprint of the salt that assigned the programs. */
  salt: z.string(),
  exercises: z.array(exerciseSchema).min(1),
});

export type HuntKey = z.infer<typeof huntKeySchema>;

export function huntOf(key: HuntKey): string {
  return sha256([JSON.stringify(key)]).slice(0, 12);
}

export function rosterOf({ exercises }: Pick<HuntKey, "exercises">): Roster {
  return new Roster(
    stringify(
      exercises.map(({ student }) => student),
      { header: true, columns: STUDENT_COLUMNS },
    ),
  );
}

/** Returns the exercise assigned to a submission's author, or undefined unless it has exactly one. */
export function exerciseOf(
  authors: readonly KnownStudent[],
  { exercises }: HuntKey,
  roster: Roster,
): Exercise | undefined {
  const owner = authors.length === 1 ? sameStudent(roster.directory, authors[0]).owners.at(0) : undefined;
  if (owner === undefined) return undefined;
  const isOwner = ({ name, id, login }: Student): boolean =>
    name === owner.name && id === owner.id && login === owner.login;
  return exercises.find(({ student }) => isOwner(student));
}

/** The size limit for an answer key, which takes about 20 KB per student. */
const KEY_BYTES_MOST = 256 * 1024 * 1024;

/** Reads the key that `raftlab hunt` wrote. @throws UsageError */
export function huntKeyIn(file: string): HuntKey {
  const read = parseStored(huntKeySchema, parsedJson(typedText(file, KEY_BYTES_MOST)));
  if (read.success) return read.data;
  throw new UsageError(`${file} isn't the key.json that raftlab hunt wrote (${objectionIn(read.error)}).`);
}
