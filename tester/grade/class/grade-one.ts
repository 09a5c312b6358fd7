/** Grades one submission, and updates the platform's result files as it goes. */
import { rmSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { labWithoutHiddenTests } from "../hidden-test";
import { Draft } from "../execute/draft";
import { canSayNoGrade, formatted, type FormatContext, type FormatName } from "../formats/formats";
import { gradeAll } from "../execute/grader";
import { type Candidate } from "../intake/candidate";
import { GradeJournal } from "../execute/journal";
import { LocalExecutor } from "../execute/local";
import type { Plan } from "../plan";
import { isGraded, type Grade } from "../result";
import { candidateOf } from "../intake/candidates";
import { faultGrade, type UnitConditions } from "../execute/unit";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import type { Confinement } from "../../run/sandbox/sandbox";
import { graderKit } from "../execute/grader-kit";
import { machineSentence } from "../../base/machine-error";
import { EXIT } from "../../run/outcome";
import { protocolBuiltIn } from "../../course/registry";
import { line, shown } from "../../base/text/shown";
import type { Confined } from "../../run/sandbox/choose-confinement";
import { contextFrom, writeWhole, type HiddenAsked } from "./format-options";
import { planFrom, type PlanOptions } from "./plan-options";
import { replicaFrom } from "./replica-option";
import { withoutArchiveEnding } from "../../submission/file-name";
import type { Listener } from "../listener";

export interface GradeOneOptions extends PlanOptions, HiddenAsked {
  targets: readonly Target[];
  name?: string;
  jobs: number;
  /** The time limit for all lab parts together. */
  timeoutMs: number;
  confined: Confined;
  /** The environment may hold a platform's data about the submission. */
  env: Readonly<NodeJS.ProcessEnv>;
}

/** A format and its destination: a file, or `-` for standard output. */
export interface Target {
  format: FormatName;
  file: string;
}

export interface GradedOne {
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
  const { targets, jobs, timeoutMs, env } = options;
  const plan = planFrom(options, listener);
  const lent = replicaFrom(options.replica, plan);
  const context = contextFrom(plan, options, env);
  const { confinement, notice } = options.confined;
  if (notice !== undefined) listener.note(shown(notice));
  return inScratchFolder((scratch) => {
    const protocol = protocolBuiltIn(plan.labs.map(({ lab }) => lab));
    const candidate = candidateOf(options.name ?? nameOf(path), path, join(scratch, "submission"), protocol, lent);
    const session = new Session(candidate, plan, targets, context, scratch, listener);
    return session.grade(jobs, timeoutMs, confinement, signal);
  });
}

function nameOf(path: string): string {
  const name = basename(resolve(path));
  return statSync(path).isFile() ? withoutArchiveEnding(name) : name;
}

/** Grades one submission. Rewrites the result files after each test, because a platform may kill the process at any time. */
class Session {
  private readonly beganAtMs = performance.now();
  private readonly draft: Draft;
  private readonly unwritable = new AbortController();

  constructor(
    private readonly candidate: Candidate,
    private readonly plan: Plan,
    private targets: readonly Target[],
    private readonly context: FormatContext,
    private readonly scratch: string,
    private readonly listener: Listener,
  ) {
    this.draft = new Draft(candidate, plan);
  }

  async grade(jobs: number, timeoutMs: number, confinement: Confinement, stop: AbortSignal): Promise<GradedOne> {
    const signal = AbortSignal.any([stop, this.unwritable.signal]);
    const local = new LocalExecutor(this.conditions(jobs, timeoutMs, confinement, signal));
    this.write(this.draft.grade());
    const { grade, fault } = await this.graded(local, signal).finally(() => local.close());
    if (fault !== undefined) this.withdrawScores(fault);
    this.write(grade);
    const printed = this.targets.filter(({ file }) => file === "-").map(({ format }) => this.text(format, grade));
    const hasFault = grade.labs.some(({ status }) => status === "fault");
    return { grade, printed, exitCode: hasFault ? EXIT.testerError : isGraded(grade) ? EXIT.pass : EXIT.unknown };
  }

  /** Returns the grade. If the machine failed, it returns the error message and a grade in which every lab part is a fault. */
  private async graded(local: LocalExecutor, signal: AbortSignal): Promise<{ grade: Grade; fault?: string }> {
    let done = 0;
    try {
      const [grade = this.draft.grade()] = await gradeAll([this.candidate], this.plan, {
        kit: graderKit(),
        journal: new GradeJournal(join(this.scratch, "journal.jsonl")),
        atOnce: 1,
        signal,
        execute: (candidate, lab) => local.execute(candidate, lab),
        counts: () => true,
        done: (unit) => {
          // Mask the hidden tests, because some platforms show this log to students.
          this.listener.graded({ ...unit, result: labWithoutHiddenTests(unit.result) }, ++done, this.plan.labs.length);
          this.draft.addLab(unit.result);
          this.writeDraft();
        },
      });
      return { grade };
    } catch (error) {
      const fault = machineSentence(error);
      if (fault === undefined) throw error;
      return { grade: { ...this.draft.grade(), labs: this.plan.labs.map((lab) => faultGrade(lab, fault)) }, fault };
    }
  }

  /** Reports the fault, and removes the partial results that a platform would show as a score. */
  private withdrawScores(fault: string): void {
    this.listener.note(line`raftlab: ${shown(fault)}`);
    const scores = this.targets.filter(({ format, file }) => !canSayNoGrade(format) && file !== "-");
    for (const { file } of scores) rmSync(file, { force: true });
    this.targets = this.targets.filter(({ format }) => canSayNoGrade(format));
  }

  /** The timeout covers all lab parts, so each part gets the remaining time. */
  private conditions(jobs: number, timeoutMs: number, confinement: Confinement, signal: AbortSignal): UnitConditions {
    const endsAtMs = this.beganAtMs + timeoutMs;
    return {
      jobs,
      confinement,
      signal,
      get timeoutMs() {
        return Math.max(0, endsAtMs - performance.now());
      },
      heard: (lab, test) => {
        this.draft.addTest(lab, test);
        this.writeDraft();
      },
    };
  }

  /** Stops grading if the write fails, because throwing would make the lab part run again. The final write reports the error. */
  private writeDraft(): void {
    try {
      this.write(this.draft.grade());
    } catch {
      this.unwritable.abort();
    }
  }

  private write(grade: Grade): void {
    for (const { format, file } of this.targets) if (file !== "-") writeWhole(file, this.text(format, grade));
  }

  private text(format: FormatName, grade: Grade): string {
    const executionSeconds = (performance.now() - this.beganAtMs) / 1_000;
    return formatted(format, grade, { ...this.context, gradescope: { ...this.context.gradescope, executionSeconds } });
  }
}
