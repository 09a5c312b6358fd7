/** The last stage of grading a class: writes the tables, pages and timelines, and reports them. */
import { drawTimelines } from "../class/draw-timelines";
import { Publication } from "../class/publication";
import type { ExecutorContext } from "../class/class-tests";
import { graderKit } from "../execute/grader-kit";
import type { Copies } from "../folder/graded-folder";
import { tellGrades } from "../folder/grades-file";
import { wantedTimelines } from "../pages/timelines";
import { tellRoster } from "../roster/roster-options";
import { studentKey } from "../student";
import type { ClassGrades } from "./grades";
import type { Grading } from "../class/resolve-options";
import { checkSavedMatches } from "../class/match-conflicts";

/** Returns the exit codes for the grades and for the timelines. */
export async function writeOutputs(
  { ledger, graded, attributed }: ClassGrades,
  grading: Grading,
  copies: Copies,
  { confinement, signal, listener }: ExecutorContext,
): Promise<number[]> {
  const { out, jobs, showHiddenRuns: showHidden, timelines: choice } = grading.options;
  checkSavedMatches(graded.grades, grading);
  const timelines = wantedTimelines(graded.grades, graderKit(), { choice, showHidden });
  const contents = { graded, timelines, held: ledger.submissions, undecided: [...attributed.undecided.keys()] };
  const publication = new Publication(contents, grading, grading.past, listener);
  publication.write(copies);
  const code = tellGrades(graded.grades, out, listener);
  // A student who may be the author of an open entry isn't known to be absent.
  const absent = attributed.absent?.filter((student) => !ledger.waiting.has(studentKey(student)));
  tellRoster({ ...attributed, absent }, listener);
  const drawn = await drawTimelines(timelines, { out, listener, atOnce: jobs, confinement, signal });
  publication.writeOutputs();
  publication.tell();
  return [code, drawn];
}
