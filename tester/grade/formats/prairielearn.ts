/** PrairieLearn's results.json (prairielearn.readthedocs.io, "External Grading"). */
import { unique } from "../../base/lists";
import { escapeDeep } from "../../base/text/displayed";
import { formatJsonFile } from "../../base/text/json";
import { line, paragraph, type Shown } from "../../base/text/shown";
import type { Grade } from "../result";
import { itemsOf, type ScoreItem, notesOf, cut } from "./item";
import { labTitle } from "../../report/terminal/test-lines";
import { sheetOf, sheetLines, type GradeSheet } from "../sheet";

/** PrairieLearn rejects larger files. */
export const PRAIRIELEARN_MAX_BYTES = 1_000_000;

/** Limits on the length of a test's message. They are tried in order until the file is small enough. */
const MESSAGE_MAX = [100_000, 10_000, 1_000, 100];

/**
 * Returns results.json. Rejected and ungraded submissions are marked as not gradable, so they don't use up an attempt.
 */
export function formatPrairieLearn(grade: Grade): string {
  const items = itemsOf(grade);
  for (const max of MESSAGE_MAX) {
    const text = formatJsonFile(buildResults(grade, items, max));
    if (Buffer.byteLength(text) <= PRAIRIELEARN_MAX_BYTES) return text;
  }
  return formatJsonFile(buildResults(grade, [], 0));
}

function buildResults(grade: Grade, items: readonly ScoreItem[], max: number) {
  const sheet = sheetOf(grade);
  const { earned, points, share } = sheet;
  const errors = reasonsNotGradable(grade, sheet, max);
  if (errors.length > 0) {
    const output = paragraph(escapeDeep(grade.notes));
    return { gradable: false, message: "The submission wasn't graded.", output, format_errors: errors };
  }
  return {
    gradable: true,
    score: Math.min(1, share),
    message: `${earned} of ${points} points`,
    output: paragraph([...notesOf(grade), ...escapeDeep(sheetLines(grade))]),
    tests: items.map((item) => testOf(item, max)),
  };
}

/** Returns the reasons why there is no score, if any. One rejected lab part doesn't void the points of another. */
function reasonsNotGradable(grade: Grade, { certainty }: GradeSheet, max: number): Shown[] {
  // An instructor may have graded a rejected submission by hand.
  const isRejected =
    grade.adjustments === undefined && grade.labs.every(({ status }) => status === "rejected" || status === "not-run");
  const blocks = ({ status }: ScoreItem): boolean =>
    status === "unjudged" ? certainty !== "final" : isRejected && status === "rejected";
  const blocking = itemsOf(grade).filter(blocks);
  return unique(
    blocking.map(({ status, lab, message }) => {
      return cut(status === "rejected" ? message : line`${labTitle(lab)}: ${message}`, Math.max(max, 100));
    }),
  );
}

function testOf({ name, lab, earned, points, status, message, law }: ScoreItem, max: number) {
  return {
    name,
    description: labTitle(lab),
    points: Math.max(0, earned),
    max_points: points,
    message: status === "passed" ? "Passed." : (law ?? `${status}.`),
    output: cut(message, max),
  };
}
