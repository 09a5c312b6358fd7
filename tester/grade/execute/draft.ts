/**
 * A submission's partial grade, which `grade-one` writes out after each test in case the platform kills the process.
 */
import type { StagedSubmission } from "../candidate/staged-submission";
import type { GradingPlan } from "../plan";
import type { Grade, LabGrade, TestGrade } from "../result";
import { gradeSoFar } from "./unit";

/** A grade in progress. It is valid at any time: tests that haven't finished count as unknown. */
export class Draft {
  private readonly labs = new Map<string, LabGrade>();
  private readonly tests = new Map<string, TestGrade[]>();

  constructor(
    private readonly staged: StagedSubmission,
    private readonly plan: GradingPlan,
  ) {}

  /** Records a finished test. If a test finishes twice, the later result counts. */
  addTest(lab: string, test: TestGrade): void {
    this.tests.set(lab, [...(this.tests.get(lab) ?? []), test]);
  }

  addLab(lab: LabGrade): void {
    this.labs.set(lab.lab, lab);
  }

  grade(): Grade {
    const { name: submission, hash: submissionHash, folder, notes } = this.staged;
    const labs = this.plan.labs.map((lab) => this.labs.get(lab.lab) ?? gradeSoFar(lab, this.tests.get(lab.lab) ?? []));
    return { submission, submissionHash, folder, notes, labs };
  }
}
