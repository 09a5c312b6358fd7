/**
 * The answer key of a bug hunt, an exercise in which each student gets a Raft with a planted bug. It holds each
 * student's buggy program. `raftlab hunt` writes it, and `raftlab grade` reads it.
 */
import { tryParseJson } from "../../base/text/json";
import { parseStored } from "../../base/text/stored";
import { sha256 } from "../../base/platform/sha256";
import { readUserText } from "../../base/user-path";
import { UsageError } from "../../base/usage-error";
import { stringify } from "csv-stringify/sync";
import * as z from "zod";
import { Roster } from "../roster/roster";
import { STUDENT_COLUMNS, studentSchema } from "../student";
import { describeZodError } from "../result";
import type { Person } from "../roster/table/person";
import { Pairs, RULES } from "../students/join/pair-up";
import { personFrom } from "../students/table";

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

export function huntIdOf(key: HuntKey): string {
  return sha256([JSON.stringify(key)]).slice(0, 12);
}

export function rosterFromKey({ exercises }: Pick<HuntKey, "exercises">): Roster {
  return new Roster(
    stringify(
      exercises.map(({ student }) => student),
      { header: true, columns: STUDENT_COLUMNS },
    ),
  );
}

/** Joins the key's students to those of the class. No exercise goes to two of them. */
export function assignExercises<T extends Person>(students: readonly T[], { exercises }: HuntKey): Map<T, Exercise> {
  return new Pairs<T, Exercise>().add(
    [...RULES.certain, ...RULES.guessed],
    [students, (student) => student],
    [exercises, ({ student }) => personFrom(student)],
  ).rightOf;
}

/** The size limit for an answer key, which takes about 20 KB per student. */
const KEY_BYTES_MAX = 256 * 1024 * 1024;

/** Reads the key that `raftlab hunt` wrote. @throws UsageError */
export function readHuntKey(file: string): HuntKey {
  const read = parseStored(huntKeySchema, tryParseJson(readUserText(file, KEY_BYTES_MAX)));
  if (read.success) return read.data;
  throw new UsageError(`${file} isn't the key.json that raftlab hunt wrote (${describeZodError(read.error)}).`);
}
