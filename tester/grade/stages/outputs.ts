/** The last stage of grading a class: writes the tables, pages and timelines, and reports them. */
import { drawTimelines } from "../class/draw-timelines";
import { Publication } from "../class/publication";
import type { ExecutorContext } from "../class/class-tests";
import { graderKit } from "../execute/grader-kit";
import type { SubmissionCopies } from "../folder/graded-folder";
import { inheritUploads } from "../folder/uploads-file";
import { isReleased } from "../formats/formats";
import { planTimelines } from "../pages/timelines";
import { reportMatchProblems } from "../students/report-matches";
import type { ClassGrades, AdjustedGrading } from "./grades";
import type { NoticeLog } from "../notices";

/** Returns the exit codes for the outputs and the timelines. */
export async function writeOutputs(
  { graded, attributed }: ClassGrades,
  grading: AdjustedGrading,
  copies: SubmissionCopies,
  { confinement, signal, log }: Pick<ExecutorContext, "confinement" | "signal"> & { log: NoticeLog },
): Promise<number[]> {
  const { out, compare, jobs, timelines: choice } = grading.options;
  const listener = log.about("outcome");
  const timelines = planTimelines(graded.grades, graderKit(), { choice, isReleased: isReleased(grading.context) });
  const { adjustments, compared, past } = grading;
  const publication = new Publication({ graded, adjustments, compared, timelines }, grading, past, log);
  publication.write(copies);
  if (compare !== undefined) inheritUploads(compare, out);
  reportMatchProblems(attributed, log.about("grading"));
  const timelinesCode = await drawTimelines(timelines, { out, listener, atOnce: jobs, confinement, signal });
  return [publication.finish(), timelinesCode];
}
