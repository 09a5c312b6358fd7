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

/** What formats need to know besides a grade. */
export interface FormatContext {
  gradescope: GradescopeOptions;
  classroom50: Classroom50Context;
  /** Where the submission lies in its repository. */
  folder: string;
  /** Whether students may read all of hidden runs: what was printed and thrown in them, and their seeds. */
  showsHiddenRuns: boolean;
}

interface Format {
  /** Of a file with one submission. */
  ending: string;
  text(grade: Grade, context: FormatContext): string;
  /** Its platform shows any file as a score, so there must be none where there is no grade. */
  isAlwaysAScore?: true;
  /** One file for the whole class, where a platform takes that in place of a file for each submission. */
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

/** Returns the ending of a format's files, without the dot. */
export function endingOf(name: FormatName): string {
  return FORMATS[name].ending;
}

/** Whether a format has a way to tell its platform that there is no grade. */
export function canSayNoGrade(name: FormatName): boolean {
  const format: Format = FORMATS[name];
  return format.isAlwaysAScore !== true;
}

/** What a platform reads of one submission. */
export function formatted(name: FormatName, grade: Grade, context: FormatContext): string {
  const format: Format = FORMATS[name];
  return format.text(seenBy(grade, context), context);
}

/** All formats are for students' eyes, or may come before them. */
function seenBy(grade: Grade, { showsHiddenRuns }: FormatContext): Grade {
  return withoutHiddenTests(showsHiddenRuns ? grade : forStudents(grade));
}

/** A file of a class, by its name within the format's folder. */
export interface FormatFile {
  name: string;
  text: string;
}

/** A file for each submission, or one for all of them. */
export function classFiles(name: FormatName, grades: readonly Grade[], context: FormatContext): FormatFile[] {
  const { ending, ofClass }: Format = FORMATS[name];
  if (ofClass !== undefined) {
    return [{ name: `${name}.${ending}`, text: ofClass(grades.map((grade) => seenBy(grade, context))) }];
  }
  return grades.map((grade) => ({
    name: `${folderName(grade.submission)}.${ending}`,
    text: formatted(name, grade, context),
  }));
}
