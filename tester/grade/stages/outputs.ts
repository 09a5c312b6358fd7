/** The last stage of grading a class: writes the tables, pages and timelines, and reports them. */
import { drawTimelines } from "../class/draw-timelines";
import { Publication } from "../class/publication";
import type { ExecutorContext } from "../class/class-tests";
import { graderKit } from "../execute/grader-kit";
import type { Copies } from "../folder/graded-folder";
import { tellGrades } from "../folder/grades-file";
import { wantedTimelines } from "../pages/timelines";
import { tellMatches } from "../students/tell-matches";
import type { ClassGrades } from "./grades";
import type { AdjustedGrading } from "./adjustments";
import { tellUnusedAdjustments } from "../students/adjustments/folder-adjustments";
import { warning } from "../listener";
import type { NoticeLog } from "../notices";

/** Returns the exit codes for the grades, the adjustments, the gradebook and the timelines. */
export async function writeOutputs(
  { graded, attributed }: ClassGrades,
  grading: AdjustedGrading,
  copies: Copies,
  { confinement, signal, log }: Pick<ExecutorContext, "confinement" | "signal"> & { log: NoticeLog },
): Promise<number[]> {
  const { out, jobs, showHiddenRuns: showHidden, timelines: choice } = grading.options;
  const listener = log.about("outcome");
  const timelines = wantedTimelines(graded.grades, graderKit(), { choice, showHidden });
  const publication = new Publication({ graded, timelines, compared: grading.compared }, grading, grading.past, log);
  publication.write(copies);
  const code = tellGrades(graded.grades, out, listener);
  tellMatches(attributed, log.about("grading"));
  const drawn = await drawTimelines(timelines, { out, listener, atOnce: jobs, confinement, signal });
  const unused = tellUnusedAdjustments(grading.adjustments, graded.grades, warning(listener));
  publication.finish();
  return [code, unused, publication.exitCode, drawn];
}
