/**
 * Saves the progress of `raftlab rehearse` (repeated trials of the grader's runs on fresh seeds), so that the next
 * command can resume it.
 */
import { randomBytes } from "node:crypto";
import { join, resolve } from "node:path";
import { projectRoot } from "../../../base/kit-root";
import { BUILT } from "../../../base/outputs";
import { sha256 } from "../../../base/platform/sha256";
import { tryReadJson } from "../../../base/read-text";
import { writeIfPossible } from "../../../base/whole-file";
import type { SeenWarning } from "../../../run/outcome";

/**
 * The number of trials. If a grading fails with probability p, the chance that ten trials pass and the real grading
 * then fails is p(1 - p)^10, which is at most 3.5 %.
 */
export const TRIALS = 10;

export interface Rehearsal {
  /** A hash of the program, the tests and the kit. If it changes, the rehearsal starts over. */
  subject: string;
  /** The source of all the trials' keys. It is saved, so that a failed trial fails again until the code changes. */
  salt: string;
  /** The number of trials that have passed. */
  passed: number;
  /** The warnings of those trials. */
  warnings?: SeenWarning[];
}

export function rehearsalFile(impl: string, lab: string): string {
  return join(projectRoot(), BUILT, "cache", "rehearsals", `${sha256([resolve(impl)]).slice(0, 16)}-${lab}.json`);
}

/** Returns a new rehearsal if the file is missing, is damaged or has another subject. */
export function loadRehearsal(file: string, subject: string): Rehearsal {
  const saved = (tryReadJson(file) ?? {}) as Partial<Rehearsal>;
  const { salt, passed = NaN, warnings } = saved;
  const isCount = Number.isInteger(passed) && passed >= 0 && passed <= TRIALS;
  if (saved.subject === subject && typeof salt === "string" && isCount)
    return { subject, salt, passed, ...(Array.isArray(warnings) && { warnings }) };
  return { subject, salt: randomBytes(16).toString("hex"), passed: 0 };
}

/** Ignores write errors. */
export function saveRehearsal(file: string, rehearsal: Rehearsal): void {
  writeIfPossible(file, JSON.stringify(rehearsal));
}

/** Returns the key for the next trial's seeds. It is no secret, so it needs no slow derivation. */
export function nextKey({ salt, passed }: Rehearsal): Buffer {
  return Buffer.from(`${salt}/${passed}`);
}
