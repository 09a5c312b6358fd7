/** The students' pages as the zip that Moodle's "Upload multiple feedback files in a zip" takes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import { namesIn } from "../../base/disk";
import { accountIn } from "../intake/platform-name";
import { pageFolder } from "../pages/markup";
import { TIMELINES } from "../pages/timelines";
import type { GradesFile } from "../result";
import { isSameName } from "../roster/spellings";
import { participantNumberOf } from "../roster/table/platforms";
import { gradeFinder } from "../students/published";
import type { StudentRow } from "../students/row";
import { enrollmentIn, personOf } from "../students/table";

export const FEEDBACK_FILE = "moodle-feedback.zip";

/**
 * Returns a student's participant number in Moodle. Without the worksheet, it comes from the name of her folder in the
 * download. That works only if the folder is named after her, because a team's folder has the team's number.
 */
function numberOf(row: StudentRow, submission: string, { ledger = [] }: GradesFile): string | undefined {
  const person = personOf(row);
  if (person.participant !== "") return participantNumberOf(person);
  const isHers =
    isSameName(submission.replace(/_\d+$/, ""), person.name) &&
    ledger.some(({ entry }) => entry.startsWith(`${submission}_assignsubmission_`));
  return isHers ? accountIn(submission, "Moodle") : undefined;
}

/**
 * Returns each student's folder in the zip, and the folder of her page. Moodle splits a name in the zip at its
 * underscores, and versions before 4.1 need the trailing one (mod/assign/feedback/file/importziplib.php).
 */
export function feedbackFolders(file: GradesFile): [inZip: string, page: string][] {
  const gradeOf = gradeFinder(file.grades);
  return (file.students ?? []).filter(enrollmentIn(file.students ?? [])).flatMap((row) => {
    const submission = gradeOf(row)?.submission;
    const number = submission && numberOf(row, submission, file);
    const name =
      personOf(row)
        .name.replace(/[^\p{L}\p{M}\p{N}]+/gu, " ")
        .trim()
        .slice(0, 60) || "Participant";
    return number ? [[`${name}_${number}_assignsubmission_file_`, pageFolder("students", submission)]] : [];
  });
}

/** The same pages give the same bytes. @param pages by their path in `out`, which has their timelines */
export function feedbackZip(file: GradesFile, pages: ReadonlyMap<string, string>, out: string): Uint8Array {
  const entries = feedbackFolders(file).flatMap(([inZip, page]) => [
    [`${inZip}/index.html`, Buffer.from(pages.get(`${page}/index.html`)!)] as const,
    ...namesIn(join(out, page, TIMELINES))
      .filter((name) => pages.get(`${page}/index.html`)!.includes(`"${TIMELINES}/${name}`))
      .map((name) => [`${inZip}/${TIMELINES}/${name}`, readFileSync(join(out, page, TIMELINES, name))] as const),
  ]);
  return zipSync(Object.fromEntries(entries), { mtime: "2000-01-01T12:00" });
}
