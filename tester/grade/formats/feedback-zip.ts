/** Packs the students' report pages into one zip, for a course platform that takes feedback in bulk. */
import { join } from "node:path";
import { zipSync } from "fflate";
import { indexBy } from "../../base/index-by";
import { parseUploadNames, type PlatformUpload } from "../intake/read-names";
import { pageFolder } from "../pages/markup";
import { withTimelinesInside } from "../pages/standalone-page";
import type { Platform, Recipient } from "../platforms/platform";
import { PLATFORMS } from "../platforms/platforms";
import { pageNameOf, type GradesFile } from "../result";
import { gradeFinder } from "../students/published";
import type { StudentRow } from "../students/row";
import { makeEnrollmentCheck, labelOfRow, personOf } from "../students/table";

export interface Feedback {
  platform: Platform;
  /** The zip's name. */
  zip: string;
  /** The name of the page that goes to each path in the zip. */
  submissions: ReadonlyMap<string, string>;
  /** The students who have a page, but no place in the zip. */
  unreached: string[];
}

/** Returns, for each submission, what the platform encoded in its file name, such as the student's id. */
function uploadsBySubmission({ ledger = [] }: GradesFile): Map<string, PlatformUpload | undefined> {
  const entries = ledger.map(({ entry }) => entry);
  const read = parseUploadNames(entries, undefined);
  const countedEntries = ["open", "graded"].flatMap((countedState) =>
    ledger.filter(({ state }) => state === countedState),
  );
  return new Map(
    [...indexBy(countedEntries, "submission")].map(([submission, { entry }]) => [submission, read.get(entry)]),
  );
}

function recipientOf(row: StudentRow, upload: Recipient["upload"]): Recipient {
  const { name, team, canvasId, participant } = personOf(row);
  const group = [row.roster, row.gradebook].find((person) => person?.participant === participant)?.team ?? "";
  return { name, canvasId, participant, group, team, upload, matchedBy: row.submissions[0]?.matchedBy ?? "id" };
}

/** Returns undefined unless a platform can give some student her page. */
export function planFeedbackZip(file: GradesFile): Feedback | undefined {
  const { grades, students = [] } = file;
  const gradeOf = gradeFinder(grades);
  const uploads = uploadsBySubmission(file);
  const graded = students.filter(makeEnrollmentCheck(students)).flatMap((row) => {
    const grade = gradeOf(row);
    return grade === undefined ? [] : { row, submission: pageNameOf(grade), upload: uploads.get(grade.submission) };
  });
  for (const platform of PLATFORMS) {
    if (platform.feedback === undefined) continue;
    const recipients = graded.map(({ row, upload }) =>
      recipientOf(row, upload?.platform === platform ? upload : undefined),
    );
    const paths = platform.feedback.pathsOf(recipients);
    const submissions = new Map(paths.flatMap((path, i) => (path === undefined ? [] : [[path, graded[i].submission]])));
    const unreached = graded.filter((_, i) => paths[i] === undefined).map(({ row }) => labelOfRow(row));
    if (submissions.size > 0) return { platform, zip: platform.feedback.zip, submissions, unreached };
  }
  return undefined;
}

/** The same pages give the same bytes. @param pages by their path in `out`, which has their timelines */
export function buildFeedbackZip(
  { submissions }: Feedback,
  pages: ReadonlyMap<string, string>,
  out: string,
): Uint8Array {
  const entries = [...submissions].map(([path, submission]) => {
    const folder = pageFolder("students", submission);
    return [path, Buffer.from(withTimelinesInside(pages.get(`${folder}/index.html`)!, join(out, folder)))] as const;
  });
  return zipSync(Object.fromEntries(entries), { mtime: "2000-01-01T12:00" });
}
