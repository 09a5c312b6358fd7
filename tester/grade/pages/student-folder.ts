/** The pages of a class: a folder for each submission, once for its student and once for the instructor. */
import { folderName } from "../intake/folder-name";

/** Who reads a page. Folders of these names lie beside the class's page; only `students` may be given away. */
export const PAGE_FOLDERS = ["students", "instructor"] as const;
export type Reader = (typeof PAGE_FOLDERS)[number];

/** The folder of one submission's page and pictures, from the folder of the grades. */
export function pageFolder(reader: Reader, submission: string): string {
  return `${reader}/${folderName(submission)}`;
}

/** The instructor's page of a submission, as a link from the class's. */
export function pageLink(submission: string): string {
  return `${pageFolder("instructor", submission)}/index.html`;
}

/** What every page says that is not for students. Its style is its own, as a timeline has another style sheet. */
export const BANNER = `<p role="note" style="max-width:none;margin:0 0 .75rem;padding:.4rem .75rem;background:#8a1c13;color:#fff;font:600 14px/1.4 system-ui,sans-serif">For the instructor only: this page shows hidden seeds and tests. The pages for students are in the folder “students”.</p>`;
