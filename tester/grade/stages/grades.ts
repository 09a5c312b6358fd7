/**
 * The fifth stage of grading a class: attaches the students, weights, late penalties and adjustments to the test
 * results.
 */
import { withAdjustments } from "../students/adjustments/apply";
import type { Adjustments } from "../students/adjustments/adjustments-file";
import type { GradesFile } from "../result";
import { attributeGrades, type Attributed } from "../students/attribution";
import { toStoredLedger, type Ledger } from "./ledger";
import type { ClassResults } from "./results";
import type { Grading } from "../class/resolve-options";
import type { Hunt } from "../hunt/hunt-grade";
import { collectNotices, type Noticed } from "../notices";
import { reportMatchRemarks } from "../students/report-matches";
import { withCurrentMatches } from "../folder/saved-options";
import { collectAdjustments } from "../students/adjustments/folder-adjustments";
import type { ClassPlan } from "./plan";

export interface ClassGrades {
  ledger: Ledger;
  /** The contents of grades.json. */
  graded: GradesFile;
  attributed: Attributed;
}

interface GradesOptions extends Pick<Grading, "worth" | "late">, Partial<Pick<Grading, "past" | "compared">> {
  options?: Pick<Grading["options"], "onTime">;
  hunt?: Pick<Hunt, "judged"> | undefined;
}

/** `--on-time` vouches for files, so it ends when they change. */
function findVouched(hashes: ReadonlyMap<string, string>, { options, past, compared }: GradesOptions): Set<string> {
  if (options?.onTime) return new Set(hashes.keys());
  const before = (past?.before ?? compared)?.grades ?? [];
  const kept = before.filter(
    ({ isOnTime, submission, submissionHash }) => isOnTime && hashes.get(submission) === submissionHash,
  );
  return new Set(kept.map(({ submission }) => submission));
}

export function computeGrades(
  { ledger, stagedSubmissions, tested, provenance, students }: ClassResults,
  grading: GradesOptions,
  adjustments: Adjustments,
): Noticed<ClassGrades> {
  const { hunt, worth, late } = grading;
  const { submissions, table: roster, zoneDependent, counted } = ledger;
  const gradedHashes = tested.map(({ submission, submissionHash }) => [submission, submissionHash] as const);
  const hashes = new Map(provenance.submissions.map(({ name, hash }) => [name, hash]));
  const attributed = attributeGrades(
    hunt?.judged(tested, stagedSubmissions, submissions, roster) ?? tested,
    submissions,
    {
      late,
      roster,
      worth,
      hashes,
      zoneDependent,
      counted,
      vouched: findVouched(new Map([...hashes, ...gradedHashes]), grading),
    },
  );
  const graded = withAdjustments(
    {
      format: "raftlab/grades/1",
      provenance,
      grades: attributed.grades,
      ...toStoredLedger(ledger, attributed),
      students,
      ...(ledger.hasLegacyNames && { hasLegacyNames: true }),
    },
    adjustments,
  );
  return collectNotices("class", (listener) => {
    reportMatchRemarks(attributed, listener);
    return { ledger, attributed, graded };
  });
}

/** A grading with its adjustments. Its `memory` has only the matches and inherited adjustments that fit this class. */
export interface AdjustedGrading extends Grading {
  adjustments: Adjustments;
}

/** @throws UsageError */
export function readAdjustments({ ledger, list }: ClassPlan, grading: Grading): Noticed<AdjustedGrading> {
  const { options, newMatches, students, past, check } = grading;
  const memory = withCurrentMatches(grading.memory, newMatches, ledger.submissions);
  const folder = { out: options.out, memory, students, before: past.before, hasLegacyNames: ledger.hasLegacyNames };
  return collectNotices("tables", (listener) => ({ ...grading, ...collectAdjustments(folder, list, check, listener) }));
}
