/**
 * Helpers that the class report and the submissions' HTML pages share: the folders for students and for the instructor,
 * and the markup of names and commands.
 */
import { join } from "node:path";
import { escape } from "../../report/markup";
import { gradedPageCommand, quoteArgument, withoutFetching } from "../../report/run-commands";
import { cutShown, shownLine, type Shown } from "../../base/text/shown";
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

/** The warning in the top bar of every instructor-only page. */
export const INSTRUCTOR_TAG = `<span class="tag cause" role="note" style="white-space:normal">For the instructor only: may show hidden tests</span>`;

/** Longer names are shortened, so that they don't crowd out the rest of a row. */
const NAME_MAX = 80;

/** Returns a submission's name as one short, printable line. */
export function visibleName(name: string): Shown {
  return cutShown(shownLine(name), NAME_MAX);
}

/** Returns a submission's name as markup. A right-to-left name doesn't reorder the text around it. */
export function nameMarkup(name: string): string {
  return `<bdi>${escape(visibleName(name))}</bdi>`;
}

/** Returns the name as a link from the class report to the submission's page, or to a member's own. */
export function nameLink(name: string, page = name): string {
  return `<a href="${escape(pageLink(page))}">${nameMarkup(name)}</a>`;
}

/** Returns a command as markup. One click selects the whole command. */
export function commandMarkup(command: string): string {
  const words = withoutFetching(command)
    .split(" ")
    .map((word) => `<span>${escape(word)}</span>`);
  return `<code class="command">${words.join(" ")}</code>`;
}

/** Returns the command that replays a run, as markup. */
export function replayMarkup(token: string, impl: string): string {
  return commandMarkup(gradedPageCommand("replay", token, impl));
}

/** A submission in a graded folder, as `--grades` names it. */
export interface GradedSubmission {
  folder: string;
  name: string;
}

/** Returns how the staff check a student's new files against her graded ones, as markup. */
export function fixMarkup(token: string, { folder, name }: GradedSubmission): string {
  const edited = join(folder, "fixes", name);
  const command = `${gradedPageCommand("fixed", token, edited)} --grades ${quoteArgument(folder)} ${quoteArgument(name)}`;
  return `To check a fix, put the student’s new files or zip into <code>${escape(edited)}</code>, and run: ${commandMarkup(command)}`;
}

/** @param parts markup */
export function section(id: string, heading: string, ...parts: string[]): string {
  return `<section id="${id}">\n<h2>${heading}</h2>\n${parts.join("\n")}\n</section>`;
}

/** Returns a text as markup in a muted color. */
export function faint(text: string): string {
  return `<span class="faint">${escape(text)}</span>`;
}
