/** Says where a class's files for a platform are, and where the platform's numbers may differ from the grades. */
import { join } from "node:path";
import { canWrite, lacksWeights, type FormatContext, type FormatName, formatOf } from "../formats/formats";
import { someNames } from "../intake/handed-in";
import { type Listener, noteOlderDefaults } from "../listener";
import type { Grade } from "../result";
import { visibilityOf, type GradescopeOptions } from "../formats/gradescope";

export function tellFormat(
  name: FormatName,
  grades: readonly Grade[],
  { out, context }: { out: string; context: FormatContext },
  listener: Listener,
): void {
  listener.result(`${name}: ${join(out, name)}`);
  const unwritten = grades.filter((grade) => !canWrite(name, grade)).map(({ submission }) => submission);
  if (unwritten.length > 0)
    listener.result(
      `${name}: no file for ${someNames(unwritten)}, because it would record a missing grade as a score.`,
    );
  if (formatOf(name).chargesLateness && grades.some(({ lateness }) => lateness?.percent))
    listener.result(`${name}: the scores include the late penalty, so turn off the platform's own.`);
  if (name === "gradescope" && grades.some((grade) => revealsSkippedPart(grade, context.gradescope)))
    listener.result(
      `${name}: a skipped lab part shows students that withheld results were bad. Add --run-all to hide that.`,
    );
  if (grades.some((grade) => lacksWeights(name, grade, context)))
    noteOlderDefaults(`The files for ${name} leave out the weights that grades.csv applies.`, listener);
}

/** With defaults before 0.6 there is no preview, so students see nothing of a lab part that wasn't run. */
function revealsSkippedPart(grade: Grade, options: GradescopeOptions): boolean {
  const isWithheld = !options.showsPreview && visibilityOf(grade, options) !== "visible";
  return isWithheld && grade.labs.some(({ status }) => status === "not-run");
}
