import { rmSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { Draft } from "../../../grade/execute/draft";
import { canSayNoGrade, formatted, type FormatContext, type FormatName } from "../../../grade/formats/formats";
import { gradeAll, type Candidate } from "../../../grade/execute/grader";
import { Journal } from "../../../grade/execute/journal";
import { LocalExecutor } from "../../../grade/execute/local";
import type { Plan } from "../../../grade/plan";
import { isGraded, pointsOf, type Grade } from "../../../grade/result";
import { candidateOf } from "../../../grade/intake/candidates";
import { faultGrade, type UnitConditions } from "../../../grade/execute/unit";
import { inScratchFolder } from "../../../base/platform/scratch-folder";
import type { Confinement } from "../../../run/sandbox/sandbox";
import { graderKit } from "../../../grade/execute/grader-kit";
import { machineSentence } from "../../../base/machine-error";
import { EXIT } from "../../../run/outcome";
import { protocolBuiltIn } from "../../../course/registry";
import { line, shown, shownLine } from "../../../base/text/shown";
import { checkSubmission } from "../../choose";
import { chooseJobs } from "../../../run/jobs";
import { confinementFrom } from "../../../run/sandbox/choose-confinement";
import { contextFrom, formatFrom, writeWhole, type HiddenAsked } from "../../../grade/class/format-options";
import { secondsFrom } from "../../../grade/execute/executor";
import { lineOf } from "../../../grade/class/class-tests";
import { planFrom, type PlanOptions } from "../../../grade/class/plan-options";
import { interruptSignal } from "../../interrupt";
import { printData, sayAside } from "../../say";
import { saltIn } from "../salt";
import { UsageError } from "../../../base/usage-error";

/** Options of `raftlab grade-one`, as typed. */
export interface GradeOneOptions extends PlanOptions, HiddenAsked {
  write?: string[];
  name?: string;
  saltFile?: string;
  jobs?: string;
  timeout: string;
  sandbox: string;
  memory?: string;
}

/** Where one format goes: a file, or `-` for standard output. */
interface Target {
  format: FormatName;
  file: string;
}

/** `raftlab grade-one DIR --write gradescope=results.json`. @returns the exit code */
export async function gradeOne(submission: string, options: GradeOneOptions): Promise<number> {
  const path = checkSubmission(submission);
  const targets = (options.write ?? []).map(targetFrom);
  const plan = planFrom({ ...options, salt: options.salt ?? saltIn(options.saltFile) });
  const context = contextFrom(plan, options, process.env);
  const timeoutMs = secondsFrom(options.timeout) * 1_000;
  const { confinement, notice } = confinementFrom(options.sandbox, options.memory);
  if (notice !== undefined) sayAside(shown(notice));
  return inScratchFolder((scratch) => {
    const protocol = protocolBuiltIn(plan.labs.map(({ lab }) => lab));
    const candidate = candidateOf(options.name ?? nameOf(path), path, join(scratch, "submission"), protocol);
    const jobs = chooseJobs(options.jobs);
    return new Session(candidate, plan, targets, context, scratch).grade(jobs, timeoutMs, confinement);
  });
}

function nameOf(path: string): string {
  const name = basename(resolve(path));
  return statSync(path).isFile() ? name.slice(0, -".zip".length) : name;
}

function targetFrom(text: string): Target {
  const [, format, file] = /^([^=]*)=(.+)$/s.exec(text) ?? [];
  if (file === undefined)
    throw new UsageError(`--write takes a format and a file, such as gradescope=results.json, not "${text}".`);
  return { format: formatFrom(format), file };
}

/** One submission under way. Files are written anew with each test that ends, as a platform may end us at any moment. */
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
  ) {
    this.draft = new Draft(candidate, plan);
  }

  async grade(jobs: number, timeoutMs: number, confinement: Confinement): Promise<number> {
    const signal = AbortSignal.any([interruptSignal(), this.unwritable.signal]);
    const local = new LocalExecutor(this.conditions(jobs, timeoutMs, confinement, signal));
    this.write(this.draft.grade());
    const { grade, fault } = await this.graded(local, signal).finally(() => local.close());
    if (fault !== undefined) this.withdrawScores(fault);
    this.write(grade);
    this.print(grade);
    const hasFault = grade.labs.some(({ status }) => status === "fault");
    return hasFault ? EXIT.testerError : isGraded(grade) ? EXIT.pass : EXIT.unknown;
  }

  /** Where the machine failed, its sentence, and a grade that tells the platform so. */
  private async graded(local: LocalExecutor, signal: AbortSignal): Promise<{ grade: Grade; fault?: string }> {
    try {
      const [grade = this.draft.grade()] = await gradeAll([this.candidate], this.plan, {
        kit: graderKit(),
        journal: new Journal(join(this.scratch, "journal.jsonl")),
        atOnce: 1,
        signal,
        execute: (candidate, lab) => local.execute(candidate, lab),
        counts: () => true,
        done: (unit) => {
          sayAside(lineOf(unit));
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

  /** Says what failed, and removes the drafts that a platform would show as a score. */
  private withdrawScores(fault: string): void {
    sayAside(line`raftlab: ${shown(fault)}`);
    const scores = this.targets.filter(({ format, file }) => !canSayNoGrade(format) && file !== "-");
    for (const { file } of scores) rmSync(file, { force: true });
    this.targets = this.targets.filter(({ format }) => canSayNoGrade(format));
  }

  /** The time is for everything: each lab part has what is left of it. */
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

  /** What can't be written is no reason to try a run again: grading ends, and says so when it writes for the last time. */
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

  /** Autolab takes the last line: nothing is printed after it. */
  private print(grade: Grade): void {
    const { earned, points } = pointsOf(grade);
    const total = isGraded(grade) ? line`${earned} of ${points} points` : line`no grade yet`;
    sayAside(line`${shownLine(grade.submission)}: ${total}`);
    for (const { format, file } of this.targets) if (file === "-") printData(this.text(format, grade));
  }

  private text(format: FormatName, grade: Grade): string {
    const executionSeconds = (performance.now() - this.beganAtMs) / 1_000;
    return formatted(format, grade, { ...this.context, gradescope: { ...this.context.gradescope, executionSeconds } });
  }
}
