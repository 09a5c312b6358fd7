/** The commands that grade: `raftlab grade`, `grade-one` and `merge`. They print, and tester/grade/ does the work. */
import { line, shownLine } from "../../../base/text/shown";
import { gradeClass, type GradeOptions } from "../../../grade/class/grade-class";
import { gradeOne, type GradeOneOptions } from "../../../grade/class/grade-one";
import { mergeFolders, type MergeOptions } from "../../../grade/class/merge-folders";
import type { Listener } from "../../../grade/listener";
import { isGraded, pointsOf } from "../../../grade/result";
import { checkSubmission } from "../../choose";
import { interruptSignal } from "../../interrupt";
import { printData, sayAside } from "../../say";
import { saltIn } from "../salt";
import { lineOf, printer } from "./printer";

/** `raftlab grade SUBMISSIONS --out GRADES`. @returns the exit code */
export async function grade(folder: string, options: GradeOptions): Promise<number> {
  const { exitCode } = await gradeClass(folder, options, printer, interruptSignal());
  return exitCode;
}

/** `raftlab grade-one DIR --write gradescope=results.json`. @returns the exit code */
export async function gradeSubmission(
  submission: string,
  options: GradeOneOptions & { saltFile?: string },
): Promise<number> {
  const path = checkSubmission(submission);
  const salt = options.salt ?? saltIn(options.saltFile);
  const listener: Listener = { ...printer, graded: (unit) => sayAside(lineOf(unit)) };
  const { grade, printed, exitCode } = await gradeOne(path, { ...options, salt }, listener, interruptSignal());
  const { earned, points } = pointsOf(grade);
  const total = isGraded(grade) ? line`${earned} of ${points} points` : line`no grade yet`;
  sayAside(line`${shownLine(grade.submission)}: ${total}`);
  // Autolab takes the last line, so nothing is printed after it.
  printed.forEach(printData);
  return exitCode;
}

/** `raftlab merge GRADES… --out GRADES`. @returns the exit code */
export function merge(folders: readonly string[], options: MergeOptions): number {
  return mergeFolders(folders, options, printer);
}
