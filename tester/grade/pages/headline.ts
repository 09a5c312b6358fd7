import { counted } from "../../base/text/counted";
import { statusOf } from "../formats/grades-csv";
import { hasTotal, type Grade } from "../result";
import { medianOf } from "./distribution";
import { hasAllPoints, sheetOf } from "../sheet";
import { rounded } from "../../score/rounded";

/**
 * Returns the title and the summary at the top of the class report.
 *
 * @param absent the number of students who submitted nothing
 */
export function headlineOf(grades: readonly Grade[], absent = 0): { title: string; sentences: string[] } {
  const graded = grades.filter(hasTotal);
  const median = medianOf(graded.map((grade) => sheetOf(grade).earned));
  const said =
    median === undefined ? "no grade yet" : `median ${rounded(median)} of ${sheetOf(grades[0]).points} points`;
  const full = graded.filter((grade) => hasAllPoints(grade) && statusOf(grade) === "graded");
  const sentences = [`${counted(full.length, "submission has", "submissions have")} full points.`];
  const ungraded = grades.length - graded.length;
  if (ungraded > 0) sentences.push(`The median leaves out ${counted(ungraded, "submission")} without a grade.`);
  if (absent > 0) sentences.push(`${counted(absent, "student")} submitted nothing.`);
  return { title: `${counted(grades.length, "submission")}: ${said}`, sentences };
}
