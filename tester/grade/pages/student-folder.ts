/** The layout of the pages: each submission has one folder for the student and one for the instructor. */
import { folderName } from "../candidate/folder-name";

/** The folders next to the class report, one for each audience. Only `students` may be shared. */
export const PAGE_FOLDERS = ["students", "instructor"] as const;
export type PageAudience = (typeof PAGE_FOLDERS)[number];

/** Returns the folder of a submission's page and timelines, relative to the grades folder. */
export function pageFolder(reader: PageAudience, submission: string): string {
  return `${reader}/${folderName(submission)}`;
}

/** Returns the link from the class report to the instructor's page for a submission. */
export function pageLink(submission: string): string {
  return `${pageFolder("instructor", submission)}/index.html`;
}

/** The warning on every instructor-only page. Its style is inline, because timelines use a different style sheet. */
export const BANNER = `<p role="note" style="max-width:none;margin:0 0 .75rem;padding:.4rem .75rem;background:#8a1c13;color:#fff;font:600 14px/1.4 system-ui,sans-serif">For the instructor only: this page shows hidden seeds and tests. The students’ pages are in the “students” folder.</p>`;
