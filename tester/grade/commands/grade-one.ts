/**
 * `raftlab grade-one`: grades one submission, as in an autograder, and updates the platform's result files as it goes.
 */
import { statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { collectForLabs } from "../candidate/for-labs";
import { objectionToSoleUpload } from "../candidate/submission";
import { labWithoutHiddenTests } from "../hidden";
import { Draft } from "../execute/draft";
import { gradeAll, withPreviews, type GraderContext } from "../execute/grader";
import type { StagedSubmission } from "../candidate/staged-submission";
import { GradeJournal } from "../execute/journal";
import { LocalExecutor } from "../execute/local";
import { planForSubmission, type GradingPlan } from "../plan";
import { type Grade, exitCodeOf } from "../result";
import { stageSubmission } from "../candidate/stage";
import { faultGrade, type UnitConditions } from "../execute/unit";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { describeMachineError } from "../../base/machine-error";
import { keepOutOfGit } from "../../base/private-files";
import { graderKit } from "../execute/grader-kit";
import { labsIn } from "../../course/choose-tests";
import type { ConfinementChoice } from "../../run/sandbox/choose-confinement";
import { formatContextFromPlan } from "../formats/formats";
import { buildPlanFromOptions, type PlanOptions, loadSubstituteReplica } from "../class/plan-options";
import { withoutArchiveEnding } from "../../submission/file-name";
import { type Listener, noteLines } from "../listener";
import { ResultFiles, type ResultTarget } from "../class/result-files";
import { prepareWeightsAndLateness } from "../class/lone-submission";

const RESUBMIT =
  "To get a grade, correct that and submit again, with one version of each file, named as in the starter.";

interface GradeOneOptions extends PlanOptions {
  targets: readonly ResultTarget[];
  name?: string;
  /** The time of the submission, or the platform's file that has it. */
  submitted?: string | undefined;
  jobs: number;
  /** The time limit for all lab parts together. */
  timeoutMs: number;
  confined: ConfinementChoice;
  /** The environment may hold a platform's data about the submission. */
  env: Readonly<NodeJS.ProcessEnv>;
}

interface GradedOne {
  grade: Grade;
  /** The output of each format whose destination is standard output. */
  printed: string[];
  exitCode: number;
}

/** Grades the folder or zip at `path`. @throws UsageError */
export async function gradeOne(
  path: string,
  options: GradeOneOptions,
  listener: Listener,
  signal: AbortSignal,
): Promise<GradedOne> {
  const { targets, env, confined } = options;
  const plan = buildPlanFromOptions({ ...options, format: targets.map(({ format }) => format) });
  const substitute = loadSubstituteReplica(options.replica, plan);
  const addWeightsAndLateness = prepareWeightsAndLateness(options, listener);
  keepOutOfGit(path);
  const files = new ResultFiles(targets, formatContextFromPlan(plan, options, env));
  noteLines(confined.notice, listener);
  return inScratchFolder(async (scratch) => {
    const labs = labsIn(plan.labs);
    const copied = stageSubmission(options.name ?? nameOf(path), path, join(scratch, "submission"), labs, substitute);
    // Why `raftlab grade` would withhold this grade. The sentence concerns only the upload, so its author may see it.
    const objection = objectionToSoleUpload(collectForLabs(path, labs));
    const open = objection && `${objection} ${RESUBMIT}`;
    if (open !== undefined) listener.note(open);
    // The student reads the result directly, without an instructor, so any file that can say "no grade" also says why.
    const staged = open === undefined ? copied : { ...copied, open, notes: [open, ...copied.notes] };
    const ownPlan = { ...plan, labs: plan.labs.map((lab) => planForSubmission(staged, lab)) };
    const session = new SingleGrading(
      staged,
      ownPlan,
      (grade) => files.write(addWeightsAndLateness(grade)),
      scratch,
      listener,
    );
    const grade = addWeightsAndLateness(await session.grade(options, signal));
    files.write(grade);
    return { grade, printed: files.formatForStdout(grade), exitCode: exitCodeOf([grade]) };
  });
}

function nameOf(path: string): string {
  const name = basename(resolve(path));
  return statSync(path).isFile() ? withoutArchiveEnding(name) : name;
}

/** Grades one submission. Publishes a draft after each test, because a platform may kill the process at any time. */
class SingleGrading {
  private readonly beganAtMs = performance.now();
  private readonly writeFailure = new AbortController();
  /** Absent once the results that count are complete. */
  private draft: Draft | undefined;

  constructor(
    private readonly staged: StagedSubmission,
    private readonly plan: GradingPlan,
    private readonly publish: (draft: Grade) => void,
    private readonly scratch: string,
    private readonly listener: Listener,
  ) {}

  /** Returns the results of the tests. If the machine failed, every lab part is a fault. */
  async grade(options: GradeOneOptions, stop: AbortSignal): Promise<Grade> {
    const signal = AbortSignal.any([stop, this.writeFailure.signal]);
    const local = new LocalExecutor(this.buildConditions(options, signal));
    const draft = new Draft(this.staged, this.plan);
    this.draft = draft;
    try {
      this.publish(draft.grade());
      return await this.runTests(draft, local, signal);
    } catch (error) {
      const fault = this.reportMachineError(error);
      return { ...draft.grade(), labs: this.plan.labs.map((lab) => faultGrade(lab, fault)) };
    } finally {
      local.close();
    }
  }

  /** The preview comes last. If it fails or runs out of time, the grade stands. */
  private async runTests(draft: Draft, local: LocalExecutor, signal: AbortSignal): Promise<Grade> {
    const { staged, plan } = this;
    let finishedCount = 0;
    const context: GraderContext = {
      kit: graderKit(),
      journal: new GradeJournal(join(this.scratch, "journal.jsonl")),
      atOnce: 1,
      signal,
      execute: (each, lab) => local.execute(each, lab),
      counts: () => true,
      done: (unit) => {
        if (this.draft === undefined) return;
        // Mask the hidden tests, because some platforms show this log to students.
        this.listener.graded(
          { ...unit, result: labWithoutHiddenTests(unit.result) },
          ++finishedCount,
          plan.labs.length,
        );
        draft.addLab(unit.result);
        this.publishDraft();
      },
    };
    const [grade = draft.grade()] = await gradeAll([staged], plan, context);
    this.draft = undefined;
    this.publish(grade);
    const [withPreview = grade] = await withPreviews([grade], [staged], plan, context).catch((error: unknown) => {
      this.reportMachineError(error);
      return [];
    });
    return withPreview;
  }

  /** Reports and returns the sentence for an error of the machine. Rethrows any other error. */
  private reportMachineError(error: unknown): string {
    const fault = describeMachineError(error);
    if (fault === undefined) throw error;
    noteLines(`raftlab: ${fault}`, this.listener);
    return fault;
  }

  /** The timeout covers all lab parts, so each part gets the remaining time. */
  private buildConditions(
    { jobs, timeoutMs, confined: { confinement } }: GradeOneOptions,
    signal: AbortSignal,
  ): UnitConditions {
    const endsAtMs = this.beganAtMs + timeoutMs;
    return {
      jobs,
      confinement,
      signal,
      get timeoutMs() {
        return Math.max(0, endsAtMs - performance.now());
      },
      onTestDone: (lab, test) => {
        this.draft?.addTest(lab, test);
        this.publishDraft();
      },
    };
  }

  /**
   * Stops grading if the write fails, because throwing would make the lab part run again. The final write reports the
   * error.
   */
  private publishDraft(): void {
    try {
      if (this.draft !== undefined) this.publish(this.draft.grade());
    } catch {
      this.writeFailure.abort();
    }
  }
}
