/** What an Autolab autograder prints (docs.autolabproject.com, «Guide for Lab Authors»). */
import { line, paragraph, shown, trimmed, type Shown } from "../../text/shown";
import type { Grade } from "../result";
import { itemsOf, labName } from "./item";
import { labScores } from "./lab-scores";

/**
 * Feedback for people, and then, as the last line, the scores. A problem of the assessment is a lab part, by its name (2a).
 * Feedback is indented: no line of it can be taken for scores.
 */
export function autolab(grade: Grade): Shown {
  const scores = Object.fromEntries(labScores(grade).map((score, i) => [grade.labs[i].lab, score]));
  const feedback = grade.labs.flatMap((lab) => [
    line`${labName(lab.lab)}: ${lab.earned} of ${lab.points} points`,
    ...itemsOf({ labs: [lab] }).flatMap(({ name, status, earned, points, message }) => [
      line`  ${name}: ${status}, ${earned} of ${points}`,
      ...(status === "passed" ? [] : indented(message)),
    ]),
    line``,
  ]);
  const notes = grade.notes.flatMap((note) => indented(shown(note)));
  return paragraph([...notes, ...feedback, shown(JSON.stringify({ scores })), line``]);
}

function indented(text: Shown): Shown[] {
  return text.split("\n").map((each) => trimmed(line`    ${shown(each)}`));
}
