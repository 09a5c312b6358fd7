/** Adds the score sheet to a feedback comment in Moodle, which shows it as HTML. */
import { escape } from "../../report/markup";

/**
 * Moodle removes all tags when it exports a comment, so plain words mark the sheet. Changing them would leave old
 * sheets behind.
 */
const [START, END] = ["Score sheet:", "(End of the score sheet)"];

/** Returns the comment with these lines in place of an earlier sheet, or else at its end. All other text is kept. */
export function withSheet(comment: string, lines: readonly string[]): string {
  // The export turns the end of a paragraph into spaces, but drops a line break.
  const sheet = [START, ...lines.map((line) => escape(line.trim())), END].map((line) => `<p>${line}</p>`).join("");
  const end = comment.lastIndexOf(END);
  const start = end < 0 ? -1 : comment.lastIndexOf(START, end);
  if (start < 0) return comment + sheet;
  return comment.slice(0, start).replace(/<p>$/, "") + sheet + comment.slice(end + END.length).replace(/^<\/p>/, "");
}
