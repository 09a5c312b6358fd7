/** The last stage of grading a class: writes the tables, pages and timelines, and reports them. */
import { drawTimelines } from "../class/draw-timelines";
import { Publication } from "../class/publication";
import type { ExecutorContext } from "../class/class-tests";
import { graderKit } from "../execute/grader-kit";
import type { Copies } from "../folder/graded-folder";
import { tellGrades } from "../folder/grades-file";
import { wantedTimelines } from "../pages/timelines";
import { tellDoubtfulTeams, tellRoster } from "../roster/roster-options";
import { studentKey } from "../student";
import type { ClassGrades } from "./grades";
import type { Grading } from "../class/resolve-options";
import type { Adjustments } from "../folder/adjustments-file";
import { tellOddAdjustments } from "../folder/folder-adjustments";
import { tellOutdated } from "../folder/resubmissions";
import { keeping, noListener, warning, type Caution } from "../listener";

/** The warnings so far. The lasting ones are about the class, and stay in the report until it is graded again. */
export interface Cautions {
  lasting: readonly Caution[];
  passing: Caution[];
}

/** Returns the exit codes for the grades, the gradebook and the timelines. */
export async function writeOutputs(
  { ledger, graded, attributed }: ClassGrades,
  { grading, adjustments, cautions }: { grading: Grading; adjustments: Adjustments; cautions: Cautions },
  copies: Copies,
  { confinement, signal, listener: plain }: ExecutorContext,
): Promise<number[]> {
  const { out, jobs, showHiddenRuns: showHidden, timelines: choice } = grading.options;
  const listener = keeping(cautions.passing, plain);
  const timelines = wantedTimelines(graded.grades, graderKit(), { choice, showHidden });
  // A student who may be the author of an open entry isn't known to be absent.
  const absent = attributed.absent?.filter((student) => !ledger.waiting.has(studentKey(student)));
  const lasting: Caution[] = [];
  // These come first, because they may give a student a stranger's grade.
  tellDoubtfulTeams(attributed, keeping(lasting, noListener));
  lasting.push(...cautions.lasting);
  tellRoster({ ...attributed, absent }, keeping(lasting, noListener));
  const wanted = { ...grading, memory: { ...grading.memory, cautions: lasting } };
  const publication = new Publication(
    { graded, timelines, cautions: cautions.passing },
    wanted,
    grading.past,
    listener,
  );
  publication.write(copies);
  const code = tellGrades(graded.grades, out, listener);
  tellDoubtfulTeams(attributed, plain);
  tellRoster({ ...attributed, absent }, plain);
  const drawn = await drawTimelines(timelines, { out, listener, atOnce: jobs, confinement, signal });
  tellOddAdjustments(adjustments, graded.grades, warning(listener));
  tellOutdated(graded.grades, grading.past.before ?? grading.compared, warning(listener));
  publication.finish();
  return [code, publication.exitCode, drawn];
}
