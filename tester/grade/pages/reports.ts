/**
 * Builds the HTML pages of a grading: the class report, and two pages for each submission, one for the student and one
 * for the instructor. It can also anonymize the grades.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { sortBy } from "../../base/sort-by";
import { sha256 } from "../../base/platform/sha256";
import type { OutputName } from "../../base/outputs";
import { readBuiltFile } from "../../run/kit-identity";
import { forStudents, withholdRuns, withoutCounterexamples, labWithoutHiddenTests } from "../hidden";
import { folderName } from "../candidate/folder-name";
import { isOneOfSeveral, pageNameOf, type Absent, type Grade, type TestGrade, type LabGrade } from "../result";
import { renderClassPage } from "./class-page";
import { PAGE_FOLDERS, pageFolder } from "./markup";
import { memberGradesOf, splitByMember } from "../students/own-grade";
import { withTimelinesInside } from "./standalone-page";
import { renderStudentPage } from "./student-page";
import { codeFileFor, readExcerpt, timelineFile } from "./timelines";
import type { FolderFacts } from "./sections/next-section";

export interface ReportOptions {
  /** False while the course withholds its results. */
  isReleased?: boolean;
  /** True if the grades have no names. No page is then marked as instructor-only, and no command names a submission. */
  isAnonymous?: boolean;
  /** The students on the roster who submitted nothing. */
  absent?: readonly Absent[] | undefined;
  /** The paths of timelines that are about to be removed. */
  outdated?: ReadonlySet<string>;
  facts?: Omit<FolderFacts, "waiting">;
  /** The version of the kit that made the grades, if they record it. */
  version?: string | undefined;
  /** The assignment's maximum on the platform, if it is known. */
  maximum?: number | undefined;
}

/** An absent student with `open` set needs a decision, so she counts as waiting instead of missing. */
function splitAbsent(absent: readonly Absent[], facts: ReportOptions["facts"], isAnonymous: boolean) {
  const waiting = absent.filter(({ open }) => open !== undefined && !isAnonymous);
  return { absent: absent.filter(({ open }) => open === undefined), facts: { ...facts, waiting } };
}

/**
 * Returns the pages by their path in `folder`. The class gets `report.html`. Each submission gets
 * `students/<folder>/index.html` for the student, and `instructor/<folder>/index.html`, which hides nothing. The pages
 * link to the timelines that exist in `folder`. The same grades always give the same bytes.
 */
export function renderReportFiles(
  grades: readonly Grade[],
  folder: string,
  { isReleased = true, isAnonymous = false, absent = [], facts, outdated, version, maximum }: ReportOptions,
): Map<string, string> {
  const built = (name: OutputName) => readBuiltFile(name).toString("utf8");
  const implOf = (submission: string) =>
    isAnonymous ? undefined : join(folder, "submissions", folderName(submission));
  const isCurrent = (file: string): boolean => !outdated?.has(file) && !outdated?.has(codeFileFor(file));
  const parts = { script: built("class-page.js"), style: built("class-page.css"), implOf, isAnonymous };
  const report = renderClassPage(grades, { ...parts, ...splitAbsent(absent, facts, isAnonymous) });
  const pages = new Map([["report.html", report]]);
  const style = built("student-page.css");
  for (const reader of PAGE_FOLDERS) {
    const isInstructor = reader === "instructor";
    // The class report links to each submission's page for the instructor.
    for (const grade of isInstructor ? [...grades, ...grades.flatMap(memberGradesOf)] : splitByMember(grades)) {
      const pageDirectory = join(folder, pageFolder(reader, grade.submission));
      const studentFolderLink = isInstructor ? `../../${pageFolder("students", grade.submission)}/` : "";
      // The instructor's page also uses the timelines in the student's folder.
      const placesOf = ({ failure }: TestGrade): string[] => {
        const file = failure && timelineFile(failure.token);
        return file === undefined
          ? []
          : [file, `${studentFolderLink}${file}`].filter((place) => isCurrent(join(pageDirectory, place)));
      };
      const impl = isInstructor ? implOf(grade.submission) : undefined;
      const page = renderStudentPage(isInstructor ? grade : forStudents(grade, isReleased), {
        style,
        version,
        maximum,
        changes: facts?.lastChanges,
        impl,
        graded: impl === undefined ? undefined : { folder, name: folderName(grade.submission) },
        timelineOf: (test) => placesOf(test).find((place) => existsSync(join(pageDirectory, place))),
        excerptOf: (test) =>
          placesOf(test)
            .flatMap((place) => readExcerpt(join(pageDirectory, place)) ?? [])
            .at(0),
      });
      // A member's own page can't link to her team's timelines, because she is sent only her folder.
      const whole = grade.member ? withTimelinesInside(page, pageDirectory) : page;
      pages.set(`${pageFolder(reader, pageNameOf(grade))}/index.html`, whole);
    }
  }
  return pages;
}

/**
 * A nameless student with several submissions. It keeps such a total out of the anonymous report's median, as in the
 * named report.
 */
const PLACEHOLDER_WITH_SEVERAL = { name: "", id: "", login: "", section: "", submissions: 2 };

/** Returns a sort key that doesn't reveal the alphabetical order of the names. */
function orderOf({ submission, submissionHash }: Grade): string {
  return sha256([`${submissionHash}\n${submission}`]);
}

/** Replaces the names with numbers, and removes all text that came from the submissions. Points and verdicts stay. */
export function withoutNames(grades: readonly Grade[]): Grade[] {
  // A member with her own adjustments gets her own number, so that the median is that of the named report.
  const received = splitByMember(grades);
  const digits = String(received.length).length;
  return sortBy(received, orderOf).map(({ labs, lateness, worth, adjustments, students, doubts, isForNobody }, i) => ({
    submission: `student-${String(i + 1).padStart(digits, "0")}`,
    submissionHash: "",
    notes: [],
    labs: labs.map((lab) => withholdRuns(withoutReasons(labWithoutHiddenTests(lab)), () => true)),
    ...(isOneOfSeveral({ students }) && { students: [PLACEHOLDER_WITH_SEVERAL] }),
    doubts: doubts?.map(({ about, isSettled }) => ({ about, isSettled, text: "" })),
    isForNobody,
    lateness,
    worth,
    adjustments: adjustments?.map(({ kind, points, lab }) => ({ kind, points, lab, reason: "" })),
  }));
}

/** Removes compiler errors, reasons, warnings, missed goals and counterexamples, which quote code and name files. */
function withoutReasons({ because, objection, ...lab }: LabGrade): LabGrade {
  const tests = withoutCounterexamples(lab).tests.map(({ warnings, notExercised, ...test }) => test);
  return { ...lab, tests, problems: [], ...(lab.status === "not-run" ? { because } : {}) };
}
