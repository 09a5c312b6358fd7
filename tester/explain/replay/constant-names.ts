/**
 * Finds the name under which a program knows a number, such as `Role.Leader` for 2, for the values that a failure
 * report prints next to the student's code.
 */
import { readsOf } from "./flow";
import type { ProbedValue, RecordedHit } from "./probed";
import type { Recording } from "./recording";

const FIELD = /^[\w.#]+\.(\w+)$/;

/** Adds the name of the constant that was last assigned to a field, if the field still has that value at `hit`. */
export function withConstantName(run: Recording, hit: RecordedHit, read: ProbedValue): ProbedValue {
  const field = /^-?\d+$/.test(read.value) ? FIELD.exec(read.text)?.[1] : undefined;
  const write = field === undefined ? undefined : run.lastBefore(hit, run.structure.writersOf(field));
  if (write?.result !== read.value) return read;
  const assignment = new RegExp(`\\b${field}(?:: \\w+)? *[=:] *([A-Za-z_][\\w.]*) *(?:[;,}]|//|$)`);
  const name = assignment.exec(run.structure.textAt(write.probe))?.[1];
  // A compiler replaces an enum's member with its number, so the assignment reads nothing.
  const isConstant = name !== undefined && (/^[A-Z]/.test(name) || readsOf(run, write).length === 0);
  return isConstant ? { ...read, value: `${read.value} (${name})` } : read;
}
