/** The fifth stage of grading a class: gives the results their students, weights, late penalties and adjustments. */
import { adjusted, type Adjustments } from "../folder/adjustments-file";
import { markOutdated } from "../folder/resubmissions";
import { withHandGrades } from "../hand-graded";
import type { Assignment } from "../hunt/assignment";
import type { GradesFile } from "../result";
import { attribute, type Attributed } from "../roster/attribution";
import { recordOf, type Ledger } from "./ledger";
import type { ClassResults } from "./results";
import type { Terms } from "../class/terms";

export interface ClassGrades {
  ledger: Ledger;
  /** The contents of grades.json. */
  graded: GradesFile;
  attributed: Attributed;
}

interface GradesOptions extends Pick<Terms, "worth" | "late"> {
  judged: Assignment["judged"];
  adjustments: Adjustments;
  /** The gradings that show which files the adjustments were made for. */
  earlier?: readonly (GradesFile | undefined)[];
}

export function gradesOf(
  { ledger, candidates, tested, provenance }: ClassResults,
  { judged, worth, late, adjustments, earlier = [] }: GradesOptions,
): ClassGrades {
  const { submissions, roster } = ledger;
  const hashes = new Map(provenance.submissions.map(({ name, hash }) => [name, hash]));
  const attributed = attribute(judged(tested, candidates, submissions), submissions, { late, roster, worth, hashes });
  const grades = adjusted(attributed.grades, adjustments);
  const file = markOutdated(
    { format: "raftlab/grades/1", provenance, grades, ...recordOf(ledger, attributed) },
    earlier,
  );
  return { ledger, attributed, graded: withHandGrades(file) };
}
