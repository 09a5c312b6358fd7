/** The result formats of the grading platforms. */
import { folderName } from "../intake/folder-name";
import { forStudents } from "../hidden-run";
import { withoutHiddenTests } from "../hidden-test";
import type { Grade } from "../result";
import { autolab } from "./autolab";
import { classroom50, type Classroom50Context } from "./classroom50";
import { githubAnnotations, githubSummary } from "./github";
import { gradescope, type GradescopeOptions } from "./gradescope";
import { junit } from "./junit";
import { prairielearn } from "./prairielearn";

export interface FormatContext {
  gradescope: GradescopeOptions;
  classroom50: Classroom50Context;
  /** The submission's folder in its repository. */
  folder: string;
  /** Whether students may see runs with hidden seeds in full, including the seeds, the output and the errors. */
  showsHiddenRuns: boolean;
}

interface Format {
  ending: string;
  text(grade: Grade, context: FormatContext): string;
  /** The platform treats any result file as a score, so no file may be written if there is no grade. */
  isAlwaysAScore?: true;
  /** Returns one file for the whole class, if the platform wants that instead of one per submission. */
  ofClass?(grades: readonly Grade[]): string;
}

const FORMATS = {
  gradescope: { ending: "json", isAlwaysAScore: true, text: (grade, context) => gradescope(grade, context.gradescope) },
  classroom50: {
    ending: "json",
    isAlwaysAScore: true,
    text: (grade, context) => classroom50(grade, context.classroom50),
  },
  prairielearn: { ending: "json", text: prairielearn },
  autolab: { ending: "txt", text: autolab },
  junit: { ending: "xml", text: (grade) => junit([grade]), ofClass: junit },
  "github-summary": { ending: "md", text: githubSummary },
  "github-annotations": { ending: "txt", text: (grade, context) => githubAnnotations(grade, context.folder) },
} as const satisfies Record<string, Format>;

export type FormatName = keyof typeof FORMATS;

export const FORMAT_NAMES = Object.keys(FORMATS) as FormatName[];

export function endingOf(name: FormatName): string {
  return FORMATS[name].ending;
}

export function canSayNoGrade(name: FormatName): boolean {
  const format: Format = FORMATS[name];
  return format.isAlwaysAScore !== true;
}

export function formatted(name: FormatName, grade: Grade, context: FormatContext): string {
  const format: Format = FORMATS[name];
  return format.text(seenBy(grade, context), context);
}

/** Removes the details that students must not see. Any of the formats may reach a student. */
function seenBy(grade: Grade, { showsHiddenRuns }: FormatContext): Grade {
  return withoutHiddenTests(showsHiddenRuns ? grade : forStudents(grade));
}

/** Returns one file per submission, or one for the whole class if the format supports that. Names are relative to its folder. */
export function classFiles(
  name: FormatName,
  grades: readonly Grade[],
  context: FormatContext,
): { name: string; text: string }[] {
  const { ending, ofClass }: Format = FORMATS[name];
  if (ofClass !== undefined) {
    return [{ name: `${name}.${ending}`, text: ofClass(grades.map((grade) => seenBy(grade, context))) }];
  }
  return grades.map((grade) => ({
    name: `${folderName(grade.submission)}.${ending}`,
    text: formatted(name, grade, context),
  }));
}
