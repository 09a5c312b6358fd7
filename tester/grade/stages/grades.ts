/**
 * The fifth stage of grading a class: attaches the students, weights, late penalties and adjustments to the test
 * results.
 */
import { withAdjustments } from "../students/adjustments/apply";
import type { Adjustments } from "../students/adjustments/adjustments-file";
import type { GradesFile } from "../result";
import { attribute, type Attributed } from "../students/attribution";
import { recordOf, type Ledger } from "./ledger";
import type { ClassResults } from "./results";
import type { Grading } from "../class/resolve-options";
import type { Hunt } from "../hunt/hunt-grade";
import { noticing, type Noticed } from "../notices";
import { remarkOnMatches } from "../students/tell-matches";

export interface ClassGrades {
  ledger: Ledger;
  /** The contents of grades.json. */
  graded: GradesFile;
  attributed: Attributed;
}

interface GradesOptions extends Pick<Grading, "worth" | "late"> {
  hunt?: Pick<Hunt, "judged"> | undefined;
}

export function computeGrades(
  { ledger, candidates, tested, provenance, students }: ClassResults,
  { hunt, worth, late }: GradesOptions,
  adjustments: Adjustments,
): Noticed<ClassGrades> {
  const { submissions, table: roster } = ledger;
  const hashes = new Map(provenance.submissions.map(({ name, hash }) => [name, hash]));
  const attributed = attribute(hunt?.judged(tested, candidates, submissions, roster) ?? tested, submissions, {
    late,
    roster,
    worth,
    hashes,
  });
  const graded = withAdjustments(
    { format: "raftlab/grades/1", provenance, grades: attributed.grades, ...recordOf(ledger, attributed), students },
    adjustments,
  );
  return noticing("class", (listener) => {
    remarkOnMatches(attributed, listener);
    return { ledger, attributed, graded };
  });
}
