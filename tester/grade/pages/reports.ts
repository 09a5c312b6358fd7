/** Builds the class report and the submissions' pages. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { OutputName } from "../../base/outputs";
import { builtFile } from "../../run/kit-identity";
import { withoutHiddenTests } from "../hidden";
import { folderName } from "../candidate/folder-name";
import type { Absent, Grade, TestGrade } from "../result";
import { classPage } from "./class-page";
import { PAGE_FOLDERS, pageFolder } from "./markup";
import { studentPage } from "./student-page";
import { codeIn, timelineFile } from "./timelines";
import type { FolderFacts } from "./sections/next-section";

export interface ReportOptions {
  /** Whether students' pages show the full details of runs with hidden seeds. */
  showHidden: boolean;
  /** True if the grades have no names. No page is then marked as instructor-only, and no command names a submission. */
  isAnonymous?: boolean;
  /** The students on the roster who submitted nothing. */
  absent?: readonly Absent[] | undefined;
  facts?: Omit<FolderFacts, "waiting">;
  /** The version of the kit that made the grades, if they record it. */
  version?: string | undefined;
}

/**
 * Returns the pages by their path in `folder`. The class gets `report.html`. Each submission gets
 * `students/<folder>/index.html` for the student, and `instructor/<folder>/index.html`, which hides nothing. The pages
 * link to the timelines that exist in `folder`. The same grades always give the same bytes.
 */
export function reportFiles(
  grades: readonly Grade[],
  folder: string,
  { showHidden, isAnonymous = false, absent = [], facts, version }: ReportOptions,
): Map<string, string> {
  const built = (name: OutputName) => builtFile(name).toString("utf8");
  const implOf = (submission: string) =>
    isAnonymous ? undefined : join(folder, "submissions", folderName(submission));
  const parts = { script: built("class-page.js"), style: built("class-page.css") };
  const missing = absent.filter(({ open }) => open === undefined);
  const withWaiting = { ...facts, waiting: absent.length - missing.length };
  const report = classPage(grades, { ...parts, implOf, isAnonymous, absent: missing, facts: withWaiting });
  const pages = new Map([["report.html", report]]);
  const style = built("student-page.css");
  for (const reader of PAGE_FOLDERS) {
    const isInstructor = reader === "instructor";
    for (const grade of grades) {
      const path = pageFolder(reader, grade.submission);
      const own = join(folder, path);
      const open = isInstructor ? `../../${pageFolder("students", grade.submission)}/` : "";
      const timelineOf = (test: TestGrade) => timelineIn(own, "", test) ?? timelineIn(own, open, test);
      const impl = isInstructor ? implOf(grade.submission) : undefined;
      const page = studentPage(isInstructor ? grade : withoutHiddenTests(grade), {
        style,
        version,
        showHidden: showHidden || isInstructor,
        impl,
        timelineOf,
        codeOf: (test) => codeOfTest(own, test) ?? codeOfTest(join(own, open), test),
      });
      pages.set(`${path}/index.html`, page);
    }
  }
  return pages;
}

function codeOfTest(folder: string, { failure }: TestGrade): string | undefined {
  const file = failure && timelineFile(failure.token);
  return file && codeIn(join(folder, file));
}

/**
 * Returns the link from a page in `folder` to a failed test's timeline, or undefined if there is no such file.
 *
 * @param beside the relative path to another page folder whose timelines to use, or "" to use those in `folder`
 */
function timelineIn(folder: string, beside: string, { failure }: TestGrade): string | undefined {
  const file = failure && timelineFile(failure.token);
  return file !== undefined && existsSync(join(folder, beside, file)) ? `${beside}${file}` : undefined;
}
