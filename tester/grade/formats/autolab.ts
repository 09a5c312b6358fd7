/** The output of an Autolab autograder (docs.autolabproject.com, "Guide for Lab Authors"). */
import { line, paragraph, shown, trimmed, type Shown } from "../../base/text/shown";
import { isGraded, noGradeWords, type Grade } from "../result";
import { itemsOf } from "./item";
import { labScores } from "./lab-scores";
import { labTitle } from "../../report/terminal/test-lines";

/**
 * Returns the feedback, followed by the scores on the last line. Each lab part is one Autolab problem, named like `2a`. The
 * feedback is indented, so that no line of it can be mistaken for the scores.
 */
export function autolab(grade: Grade): Shown {
  const hasGrade = grade.labs.map((lab) => isGraded({ labs: [lab] }));
  // Write null for a missing grade, so that Autolab leaves it blank. If we omitted the scores, Autolab would record a 0.
  const scores = Object.fromEntries(
    labScores(grade).map((score, i) => [grade.labs[i].lab, hasGrade[i] ? score : null]),
  );
  const feedback = grade.labs.flatMap((lab, i) => [
    line`${labTitle(lab.lab)}: ${hasGrade[i] ? line`${lab.earned} of ${lab.points} points` : noGradeWords({ labs: [lab] })}`,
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
