/** For tests: fills in a gradebook with stored grades, as a complaint does. */
import { labsIn } from "../../course/choose-tests";
import type { Grade } from "../result";
import { openGradebook, type GradebookRowOptions } from "../roster/gradebook-rows";
import { ConfirmedMatches } from "../students/match/confirmed";
import type { TableSource } from "../roster/table/table";
import { withStudentTable } from "../folder/upgrade/student-table";
import { withFirstMatch } from "../students/join/first-match";
import { labelOfRow } from "../students/table";
import {
  fillGradebook as fill,
  checkAndSummarizeGradebook,
  type FilledGradebook,
  type GradebookOptions as FillOptions,
} from "./gradebook";

export type GradebookOptions = Partial<FillOptions & GradebookRowOptions & { match: string[] }>;

export function fillGradebook(
  exported: TableSource,
  grades: readonly Grade[],
  asked: GradebookOptions = {},
): FilledGradebook & { summary: string[]; guesses: string[]; cellNotes: string[] } {
  const options = { parts: labsIn(grades.at(0)?.labs ?? []), ...asked };
  const book = openGradebook(exported, options);
  const summary = checkAndSummarizeGradebook(book, options);
  const file = withStudentTable({ format: "raftlab/grades/1", grades: [...grades] });
  const { graded, cautions } = withFirstMatch(file, book.entries, new ConfirmedMatches(options.match));
  const students = graded.students!;
  const filled = fill(book, { grades: graded.grades, students }, options);
  return {
    ...filled,
    summary,
    guesses: [...cautions.flat(), ...students.flatMap(({ guessedBecause }) => guessedBecause ?? [])],
    cellNotes: students.flatMap((row) =>
      (filled.remarks.get(row.key) ?? []).map(({ text }) => `${labelOfRow(row)}: ${text}`),
    ),
  };
}
