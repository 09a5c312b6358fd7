import { escape } from "../../report/markup";
import { pageLink } from "./student-folder";
import { visibleName } from "./visible-name";

/** Returns a submission's name as markup. A right-to-left name doesn't reorder the text around it. */
export function nameMarkup(name: string): string {
  return `<bdi>${escape(visibleName(name))}</bdi>`;
}

/** Returns the name as a link from the class report to the submission's page. */
export function nameLink(name: string): string {
  return `<a href="${escape(pageLink(name))}">${nameMarkup(name)}</a>`;
}
