/** Generates the exercises of a bug hunt, and keeps those that were already handed out. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { HuntRequest } from "../../../tester/cli/instructor/hunt";
import { sayToStderr } from "../../../tester/cli/say";
import { line } from "../../../tester/base/text/shown";
import { readHuntKey, type Exercise, type HuntKey } from "../../../tester/grade/hunt/hunt-key";
import { studentKey } from "../../../tester/grade/student";
import { fingerprintOf } from "../../../tester/grade/salt";
import { dealt, inOrderOfUse } from "./deal";
import { exerciseFor } from "./exercise";
import type { Mutant } from "../../programs/change";
import { mutantsFor, type Bug } from "./pool";

/**
 * Returns this hunt's existing exercises in the folder, by student. They are reused so that a kit upgrade can't change
 * them.
 */
function handedOut(out: string, { lab, salt }: Pick<HuntKey, "lab" | "salt">): Map<string, Exercise> {
  const file = join(out, "key.json");
  const earlier = existsSync(file) ? readHuntKey(file) : undefined;
  const exercises = earlier?.lab === lab && earlier.salt === salt ? earlier.exercises : [];
  return new Map(exercises.map((exercise) => [studentKey(exercise.student), exercise]));
}

/**
 * Returns the hunt's answer key, or undefined after Ctrl-C.
 *
 * @param findBugs returns the first `count` of these mutants that make good exercises
 */
export async function drawHunt(
  { out, lab, students: roster, key: hex }: Pick<HuntRequest, "out" | "lab" | "students" | "key">,
  findBugs: (mutants: readonly Mutant[], count: number) => Promise<readonly Bug[] | undefined>,
  signal: AbortSignal,
): Promise<HuntKey | undefined> {
  const key = Buffer.from(hex, "hex");
  const salt = fingerprintOf(key);
  const students = roster.map(({ name, id, login, section }) => ({ name, id, login, section }));
  const byStudent = handedOut(out, { lab, salt });
  const kept = students.flatMap((student) => byStudent.get(studentKey(student)) ?? []);
  const newcomers = students.filter((student) => !byStudent.has(studentKey(student)));
  const had = ({ name }: Mutant): number => kept.filter(({ bug }) => bug === name).length;
  if (newcomers.length > 0) sayToStderr(line`Choosing the programs. This takes a few seconds for each.`);
  const bugs = await findBugs(inOrderOfUse(mutantsFor(lab), key, had), newcomers.length);
  if (bugs === undefined) return undefined;
  for (const [i, bug] of dealt(newcomers, bugs, key, ({ mutant }) => had(mutant)).entries()) {
    if (signal.aborted) return undefined;
    byStudent.set(studentKey(newcomers[i]), await exerciseFor(newcomers[i], bug, key));
  }
  const exercises = students.map((student) => ({ ...byStudent.get(studentKey(student))!, student }));
  return { format: "raftlab/hunt/1", lab, salt, exercises };
}
