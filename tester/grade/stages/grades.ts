/** The fifth stage of grading a class: gives the results their students, weights, late penalties and adjustments. */
import { withDoubtsWeighed } from "../doubts";
import { withAdjustments } from "../folder/absentees";
import type { Adjustments } from "../folder/adjustments-file";
import { markOutdated } from "../folder/resubmissions";
import { withHandGrades } from "../hand-graded";
import type { GradesFile } from "../result";
import { attribute, type Attributed } from "../roster/attribution";
import { recordOf, type Ledger } from "./ledger";
import type { ClassResults } from "./results";
import type { Grading } from "../class/resolve-options";
import type { Hunt } from "../hunt/hunt-grade";

export interface ClassGrades {
  ledger: Ledger;
  /** The contents of grades.json. */
  graded: GradesFile;
  attributed: Attributed;
}

interface GradesOptions extends Pick<Grading, "worth" | "late"> {
  hunt?: Pick<Hunt, "judged"> | undefined;
}

/** @param earlier the gradings that show which files the adjustments were made for */
export function gradesOf(
  { ledger, candidates, tested, provenance, students }: ClassResults,
  { hunt, worth, late }: GradesOptions,
  adjustments: Adjustments,
  earlier: readonly (GradesFile | undefined)[] = [],
): ClassGrades {
  const { submissions, table: roster } = ledger;
  const hashes = new Map(provenance.submissions.map(({ name, hash }) => [name, hash]));
  const attributed = attribute(hunt?.judged(tested, candidates, submissions, roster) ?? tested, submissions, {
    late,
    roster,
    worth,
    hashes,
  });
  const file = withAdjustments(
    { format: "raftlab/grades/1", provenance, grades: attributed.grades, ...recordOf(ledger, attributed), students },
    adjustments,
  );
  return { ledger, attributed, graded: withDoubtsWeighed(withHandGrades(markOutdated(file, earlier)), earlier) };
}
