/** Makes the pages of a class. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseToken } from "../../course/token";
import type { OutputName } from "../../base/outputs";
import { builtFile } from "../../run/kit-identity";
import { withoutHiddenTests } from "../hidden-test";
import { folderName } from "../intake/folder-name";
import type { Grade, TestGrade } from "../result";
import type { Student } from "../roster/student";
import { classPage } from "./class-page";
import { PAGE_FOLDERS, pageFolder } from "./student-folder";
import { studentPage } from "./student-page";

/** What the pages show. */
export interface ReportOptions {
  /** Students' pages tell all of hidden runs. */
  showHidden: boolean;
  /** Of grades without names: no page is only for the instructor, and no command names a submission. */
  isAnonymous?: boolean;
  /** Who of the roster handed in nothing. */
  absent?: readonly Student[] | undefined;
}

/** The folder of a submission's pictures, beside its page. */
export const TIMELINES = "timelines";

/**
 * Returns the pages by their path in `folder`: `report.html` for the class, and for each submission
 * `students/<folder>/index.html`, which its student may have, and `instructor/<folder>/index.html`, which tells all. They link
 * to the timelines that are in `folder`. The same grades give the same bytes.
 */
export function reportFiles(
  grades: readonly Grade[],
  folder: string,
  { showHidden, isAnonymous = false, absent }: ReportOptions,
): Map<string, string> {
  const built = (name: OutputName) => builtFile(name).toString("utf8");
  const implOf = (submission: string) =>
    isAnonymous ? undefined : join(folder, "submissions", folderName(submission));
  const parts = { script: built("class-page.js"), style: built("class-page.css") };
  const pages = new Map([["report.html", classPage(grades, { ...parts, implOf, isAnonymous, absent })]]);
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
        showHidden: showHidden || isInstructor,
        impl,
        timelineOf,
      });
      pages.set(`${path}/index.html`, page);
    }
  }
  return pages;
}

/** Where a failed run's picture lies beside a submission's page, if there is one. */
export function timelineFile(token: string): string | undefined {
  const name = parseToken(token);
  return name && `${TIMELINES}/${name.lab}-${name.scenario}-${name.seed}.html`;
}

/** A link from the page in `folder` to a picture that lies `beside` it, or in another such place. */
function timelineIn(folder: string, beside: string, { failure }: TestGrade): string | undefined {
  const file = failure && timelineFile(failure.token);
  return file !== undefined && existsSync(join(folder, beside, file)) ? `${beside}${file}` : undefined;
}
