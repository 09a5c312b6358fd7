/** Prepares the files that `grade` and `grade-one` write for grading platforms. */
import { fillGradebook, studentsIn, type FilledGradebook, type GradebookOptions } from "../formats/gradebook";
import { classroom50Context } from "../formats/classroom50";
import type { FormatContext } from "../formats/formats";
import type { Choices } from "../folder/choices";
import type { HandedIn } from "../intake/handed-in";
import { isHiddenSeed, type GradingPlan } from "../plan";
import type { Grade } from "../result";
import { writeWholeFile } from "../../base/whole-file";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { line, shownLine } from "../../base/text/shown";
import { readTable, tellSummary } from "../roster/roster-options";
import { writeTyped } from "../../base/typed-path";
import type { Listener } from "../listener";
import { hasDefault } from "../../course/defaults";

export interface GradebookAsked extends Pick<
  GradebookOptions,
  "gradebookColumn" | "gradebookStudent" | "gradebookMatch"
> {
  file: string | undefined;
}

export type HiddenAsked = Pick<Choices, "hiddenTests" | "showHiddenRuns">;

/** Returns the context that the formats need. Classroom 50 identifies the submission in environment variables. */
export function contextFrom(plan: GradingPlan, asked: HiddenAsked, env: NodeJS.ProcessEnv): FormatContext {
  const tests = plan.labs.flatMap((lab) => lab.tests);
  const hasHidden = tests.some((test) => test.seeds.some((seed) => isHiddenSeed(test, seed)));
  return contextFor({ hasHidden, hasHiddenTests: tests.some(({ isHidden }) => isHidden) }, asked, env);
}

/** Like {@link contextFrom}, but for merging existing grades, where there is no plan. */
export function contextFor(
  { hasHidden, hasHiddenTests }: { hasHidden: boolean; hasHiddenTests: boolean },
  asked: HiddenAsked,
  env: NodeJS.ProcessEnv,
): FormatContext {
  const { hiddenTests: visibility = "visible" } = asked;
  const preview = hasDefault("one-grade") && { showsPreview: true, hasHiddenTests };
  return {
    gradescope: { hiddenTests: visibility, ...preview, ...(hasHidden && { hidden: { visibility } }) },
    classroom50: classroom50Context(env),
    folder: env.RAFTLAB_FOLDER ?? DEFAULT_IMPL,
    showsHiddenRuns: asked.showHiddenRuns ?? false,
  };
}

/** Like {@link writeWholeFile}, for a path from the user. @throws UsageError if the path can't be written */
export function writeWhole(file: string, text: string | Uint8Array): void {
  writeTyped(file, () => writeWholeFile(file, text));
}

/**
 * Checks that a gradebook can be filled in, before anything is graded.
 *
 * @returns the submissions, each with its matching student from the gradebook
 * @throws UsageError
 */
export function withGradebook(held: HandedIn[], asked: GradebookAsked, listener: Listener): HandedIn[] {
  if (asked.file === undefined) return held;
  const options = { ...asked, held };
  const { table, summary } = readTable(asked.file, "gradebook", (source) => ({
    summary: fillGradebook(source, [], options).summary,
    students: studentsIn(source, options),
  }));
  tellSummary(line`Gradebook ${shownLine(asked.file)}:`, summary, listener);
  return held.map((each) => ({ ...each, inGradebook: table.students.get(each.name) }));
}

/** Fills in a gradebook that a platform exported. @throws UsageError */
export function filledGradebook(exported: string, grades: readonly Grade[], asked: GradebookOptions): FilledGradebook {
  return readTable(exported, "gradebook", (source) => fillGradebook(source, grades, asked)).table;
}
