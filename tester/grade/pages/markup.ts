/** Formats the names of submissions, and commands, for the pages. */
import { escape } from "../../report/markup";
import { pageLink } from "./student-folder";
import { cutShown, shownLine, type Shown } from "../../base/text/shown";
import { replayCommand } from "../../report/run-commands";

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

/** Returns the name as a link from the class report to the submission's page. */
export function nameLink(name: string): string {
  return `<a href="${escape(pageLink(name))}">${nameMarkup(name)}</a>`;
}

/** Returns a command as markup. One click selects the whole command. */
export function commandMarkup(command: string): string {
  const words = command.split(" ").map((word) => `<span>${escape(word)}</span>`);
  return `<code class="command">${words.join(" ")}</code>`;
}

/** Returns the command that replays a run, as markup. */
export function replayMarkup(token: string, impl: string): string {
  return commandMarkup(replayCommand(token, impl));
}
