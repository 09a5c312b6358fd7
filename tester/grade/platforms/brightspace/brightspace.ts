/**
 * The adapter for the course platform Brightspace (by D2L): its downloads, gradebook and feedback zip. Its download
 * identifies students only by their names.
 */
import { keyOf } from "../../roster/table/columns";
import type { GradeColumn, Platform, PlatformTable, Recipient } from "../platform";
import { parseBrightspaceNames } from "./names";
import { withoutArchiveEnding } from "../../../submission/file-name";
import { isSameName } from "../../roster/spellings";

/** Captures the maximum in `Lab 2 Points Grade <Numeric MaxPoints:50 Weight:10>`. */
const MAXIMUM = /<[^<>]*MaxPoints: ?([\d.,]+)[^<>]*>$/i;
/** Matches the headers with which Brightspace expects something other than points. */
const NOT_POINTS = /(Weighted Grade|Scheme Symbol) <|<(PassFail|SelectBox|Text)\b/i;

const KEYS = ["orgdefinedid", "username"];
const END_OF_LINE = "endoflineindicator";

/** An import needs the column that ends each line. D2L's help says to leave out names and email addresses. */
function columnsBeside(table: PlatformTable): GradeColumn["columnsBeside"] {
  const { columns, rows } = table;
  const keys = columns.filter(({ name }) => KEYS.includes(keyOf(name)));
  const ends = columns.filter(
    (each) =>
      keyOf(each.name) === END_OF_LINE || (rows.length > 0 && rows.every((row) => table.peek(row, each) === "#")),
  );
  return (read, { isForImport }) => [...(isForImport && keys.length > 0 ? keys : read), ...ends];
}

/**
 * Returns the path of each student's page in the feedback zip. It is named like the upload, and goes to whoever
 * uploaded that, so teammates get none.
 */
function feedbackPaths(recipients: readonly Recipient[]): (string | undefined)[] {
  return recipients.map(({ name, upload, matchedBy }) => {
    const { attempt, author = "", file } = upload ?? {};
    if (attempt === undefined || matchedBy === "teammate") return undefined;
    // The upload has another student's name, so Brightspace would give the page to that student.
    if (!isSameName(author, name) && recipients.some((other) => isSameName(author, other.name))) return undefined;
    return file === "" ? `${withoutArchiveEnding(attempt)}/feedback.html` : `${attempt} - feedback.html`;
  });
}

export const BRIGHTSPACE: Platform = {
  name: "Brightspace",
  names: { read: parseBrightspaceNames, account: /^(\d+-\d+) - / },
  feedback: { zip: "brightspace-feedback.zip", pathsOf: feedbackPaths },
  publishingSteps: ({ gradebook, feedback, pages }) => [
    feedback &&
      `In the assignment's submissions, choose "Add Feedback Files", and ${feedback}. Then publish the feedback.`,
    pages && `Attach each student's own page from ${pages} to her feedback.`,
    gradebook && `In Grades, choose "Import", and ${gradebook}.`,
  ],
  gradebook: {
    suffix: /<[^<>]+>$/,
    calculated: /(Final Grade|Subtotal) (Numerator|Denominator)$/,
    open(table, { name }) {
      const hasEnd = table.columns.some((each) => keyOf(each.name) === END_OF_LINE);
      if (!hasEnd && !MAXIMUM.test(name) && !NOT_POINTS.test(name)) return undefined;
      return {
        maximum: MAXIMUM.exec(name)?.[1],
        holdsNoPoints: NOT_POINTS.test(name),
        columnsBeside: columnsBeside(table),
        whenAbove: (value, maximum) =>
          `Brightspace lowers ${value} to ${maximum}, unless the grade item has "Can Exceed" set`,
      };
    },
  },
};
