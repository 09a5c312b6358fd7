/** The output of an Autolab autograder (docs.autolabproject.com, "Guide for Lab Authors"). */
import { escapeDeep } from "../../base/text/displayed";
import { line, paragraph, shown, trimEnd, type Shown } from "../../base/text/shown";
import { labTitle } from "../../report/terminal/test-lines";
import type { Grade } from "../result";
import { sheetLines, sheetOf } from "../sheet";
import { notesOf, partItems } from "./item";
import { roundPreservingSum } from "../../score/round-points";
import type { Sheet } from "../../score/sheet";

/**
 * Returns the feedback, followed by the scores on the last line. Each lab part is one Autolab problem, named like `2a`,
 * whose maximum is the part's weight. The feedback is indented, so that no line of it can be mistaken for the scores.
 */
export function formatAutolab(grade: Grade): Shown {
  const sheet = sheetOf(grade);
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
  const [notes, sum] = [notesOf(grade), escapeDeep(sheetLines(grade))].map((all) => all.flatMap(indentLines));
  const last = shown(JSON.stringify({ scores: Object.fromEntries(scores) as object }));
  return paragraph([...notes, ...feedback, ...sum, last, line``]);
}

function indentLines(text: Shown): Shown[] {
  return text.split("\n").map((each) => trimEnd(line`    ${shown(each)}`));
}

/**
 * Divides the total among the lab parts, so that their scores add up to it. The subtotal is their sum before the late
 * penalty and the adjustments. A penalty is divided in proportion to the points that each part earned, and an addition
 * in proportion to the points that each part lost. A total above the maximum is divided in proportion to the parts'
 * maximums.
 */
export function labScores({ earned: total, points: maximum, subtotal, parts }: Sheet): number[] {
  const exact = parts.map(({ weighted: { earned, points } }) => {
    if (total === subtotal) return earned;
    if (total < subtotal) return (earned * total) / subtotal;
    if (total <= maximum) return earned + ((points - earned) * (total - subtotal)) / (maximum - subtotal);
    return maximum === 0 ? total / parts.length : (points * total) / maximum;
  });
  return roundPreservingSum(exact);
}
