/** The fifth stage of grading a class: gives the results their students, weights, late penalties and adjustments. */
import { applyAdjustments, type Adjustments } from "../folder/adjustments-file";
import { markOutdated } from "../folder/resubmissions";
import { withHandGrades } from "../hand-graded";
import type { GradesFile } from "../result";
import { attribute, type Attributed } from "../roster/attribution";
import { recordOf, type Ledger } from "./ledger";
import type { ClassResults } from "./results";
import type { Terms } from "../class/terms";
import type { Hunt } from "../hunt/hunt-grade";

export interface ClassGrades {
  ledger: Ledger;
  /** The contents of grades.json. */
  graded: GradesFile;
  attributed: Attributed;
}

interface GradesOptions extends Pick<Terms, "worth" | "late"> {
  hunt?: Pick<Hunt, "judged"> | undefined;
  adjustments: Adjustments;
  /** The gradings that show which files the adjustments were made for. */
  earlier?: readonly (GradesFile | undefined)[];
}

export function gradesOf(
  { ledger, candidates, tested, provenance }: ClassResults,
  { hunt, worth, late, adjustments, earlier = [] }: GradesOptions,
): ClassGrades {
  const { submissions, roster } = ledger;
  const hashes = new Map(provenance.submissions.map(({ name, hash }) => [name, hash]));
  const attributed = attribute(hunt?.judged(tested, candidates, submissions) ?? tested, submissions, {
    late,
    roster,
    worth,
    hashes,
  });
  const grades = applyAdjustments(attributed.grades, adjustments);
  const file = markOutdated(
    { format: "raftlab/grades/1", provenance, grades, ...recordOf(ledger, attributed) },
    earlier,
  );
  return { ledger, attributed, graded: withHandGrades(file) };
}
