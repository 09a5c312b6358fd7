/** The output of an Autolab autograder (docs.autolabproject.com, "Guide for Lab Authors"). */
import { escapeDeep } from "../../base/text/displayed";
import { line, paragraph, shown, trimEnd, type Shown } from "../../base/text/shown";
import { labTitle } from "../../report/terminal/test-lines";
import type { Grade } from "../result";
import { sheetLines, sheetOf, type GradeSheet } from "../sheet";
import { notesOf, partItems } from "./item";
import { labScores } from "./lab-scores";

/**
 * Returns the feedback, followed by the scores on the last line. Each lab part is one Autolab problem, named like `2a`,
 * whose maximum is the part's weight. The feedback is indented, so that no line of it can be mistaken for the scores.
 */
export function formatAutolab(grade: Grade, sheet: GradeSheet = sheetOf(grade)): Shown {
  const { parts, certainty } = sheet;
  // A part without a grade gets null, which Autolab leaves blank. If we omitted the scores, Autolab would record a 0.
  // Every lab part is graded, but the total is withheld, so no part's score may be recorded either.
  const isWithheld = certainty === "missing" && parts.every((part) => part.certainty === "final");
  const scores = labScores(sheet).map((score, i) => [
    parts[i].lab,
    parts[i].certainty === "final" && !isWithheld ? score : null,
  ]);
  const feedback = parts.flatMap((part, i) => [
    line`${labTitle(part.lab)}:`,
    ...partItems(part, grade.labs[i], grade.folder).flatMap(({ name, status, earned, points, message }) => [
      line`  ${name}: ${status}${status === "unjudged" ? "" : line`, ${earned} of ${points}`}`,
      ...(status === "passed" ? [] : indentLines(message)),
    ]),
    line``,
  ]);
  const [notes, sum] = [notesOf(grade, sheet), escapeDeep(sheetLines(grade, sheet))].map((all) =>
    all.flatMap(indentLines),
  );
  const last = shown(JSON.stringify({ scores: Object.fromEntries(scores) as object }));
  return paragraph([...notes, ...feedback, ...sum, last, line``]);
}

function indentLines(text: Shown): Shown[] {
  return text.split("\n").map((each) => trimEnd(line`    ${shown(each)}`));
}
