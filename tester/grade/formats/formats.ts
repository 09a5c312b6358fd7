/**
 * The table of result formats for grading platforms (Gradescope, Autolab, JUnit and others), and the common code that
 * removes hidden details from a grade before it is formatted.
 */
import { withOwnPaths } from "../own-paths";
import { forStudents } from "../hidden";
import { type Grade, testsOf } from "../result";
import { formatAutolab } from "./autolab";
import { formatClassroom50, type Classroom50Context, classroom50Context } from "./classroom50";
import { githubAnnotations, githubSummary } from "./github";
import { formatGradescope, type GradescopeOptions, type Visibility } from "./gradescope";
import { formatJunit } from "./junit";
import { formatPrairieLearn } from "./prairielearn";
import { sheetOf } from "../sheet";
import type { GradingPlan } from "../plan";

export interface FormatContext {
  gradescope: GradescopeOptions;
  classroom50: Classroom50Context;
  /** The submission's folder in its repository, if the platform names it. */
  folder: string | undefined;
}

type WithholdingOptions = { hiddenTests?: Visibility };

/** Returns the context that the formats need. Classroom 50 identifies the submission in environment variables. */
export function formatContextFromPlan(
  plan: GradingPlan,
  options: WithholdingOptions,
  env: NodeJS.ProcessEnv,
): FormatContext {
  const hasHiddenTests = testsOf(plan).some(({ isHidden }) => isHidden);
  return buildFormatContext({ hasHidden: plan.salt !== undefined, hasHiddenTests }, options, env);
}

/** Like {@link formatContextFromPlan}, but for merging existing grades, where there is no plan. */
export function buildFormatContext(
  { hasHidden, hasHiddenTests }: { hasHidden: boolean; hasHiddenTests: boolean },
  options: WithholdingOptions,
  env: NodeJS.ProcessEnv,
): FormatContext {
  const { hiddenTests: visibility = "visible" } = options;
  return {
    gradescope: { hiddenTests: visibility, hasHiddenTests, ...(hasHidden && { hidden: { visibility } }) },
    classroom50: classroom50Context(env),
    folder: env.RAFTLAB_FOLDER === "" ? "." : env.RAFTLAB_FOLDER,
  };
}

export interface GradeFormat {
  ending: string;
  text(grade: Grade, context: FormatContext): string;
  /** The platform treats any result file as a score, so no file may be written if there is no grade. */
  isAlwaysAScore?: true;
  /** The platform has a late penalty of its own, which it applies to any score that it gets. */
  chargesLateness?: true;
  /** Returns one file for the whole class, if the platform wants that instead of one per submission. */
  formatClass?(grades: readonly Grade[]): string;
}

const FORMATS = {
  gradescope: {
    ending: "json",
    isAlwaysAScore: true,
    text: (grade, context) => formatGradescope(grade, context.gradescope),
  },
  classroom50: {
    ending: "json",
    isAlwaysAScore: true,
    text: (grade, context) => formatClassroom50(grade, context.classroom50),
  },
  prairielearn: { ending: "json", chargesLateness: true, text: formatPrairieLearn },
  autolab: {
    ending: "txt",
    chargesLateness: true,
    text: formatAutolab,
  },
  junit: { ending: "xml", text: (grade) => formatJunit([grade]), formatClass: formatJunit },
  "github-summary": { ending: "md", text: githubSummary },
  "github-annotations": { ending: "txt", text: (grade) => githubAnnotations(grade) },
} as const satisfies Record<string, GradeFormat>;

export type FormatName = keyof typeof FORMATS;

export const FORMAT_NAMES = Object.keys(FORMATS) as FormatName[];

export function formatOf(name: FormatName): GradeFormat {
  return FORMATS[name];
}

/** Whether a file may be written. A platform that always records a score needs a final grade. */
export function canWrite(name: FormatName, grade: Grade): boolean {
  return !formatOf(name).isAlwaysAScore || sheetOf(grade).certainty === "final";
}

export function formatGrade(name: FormatName, grade: Grade, context: FormatContext): string {
  return formatOf(name).text(redactForStudents(name, grade, context), context);
}

/** Removes the details that students must not see. Any of the formats may reach a student. */
export function redactForStudents(name: FormatName, grade: Grade, context: FormatContext): Grade {
  // Only Gradescope can keep a run back until it shows the results.
  const redacted = forStudents(grade, name === "gradescope" || isReleased(context));
  return withOwnPaths({ ...redacted, folder: context.folder ?? grade.folder });
}

/** Whether students may see the results of the salt's seeds by now. */
export function isReleased({ gradescope: { hidden } }: FormatContext): boolean {
  return hidden === undefined || hidden.visibility === "visible";
}
