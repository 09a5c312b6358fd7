/**
 * The grading loop: grades each submission's lab parts in order, and reuses results from the journal, the file of
 * finished lab parts. A `Unit` is one line of the journal. A
 * fault is an error of the machine or the kit, which gives no grade instead of 0 points. `verifyByRegrading` grades a
 * sample again without the journal.
 */
import { indexBy } from "../../base/index-by";
import { listed } from "../../base/text/shown";
import { sha256 } from "../../base/platform/sha256";
import pLimit from "p-limit";
import type { GradeJournal } from "./journal";
import {
  failedPrerequisitesOf,
  planForSubmission,
  planHash,
  type LabPlan,
  type GradingPlan,
  shareOfPrerequisite,
} from "../plan";
import { type Grade, type LabGrade, type Unit, isLabGraded, type TestGrade } from "../result";
import { faultGrade, makeUngraded, unsupportedGrade, faultedUnit } from "./unit";
import type { ByLanguage } from "../../submission/languages";
import type { StagedSubmission } from "../candidate/staged-submission";
import { judgingCodeIdOf, versionsIn, type GraderKit } from "./grader-kit";
import { planFailingRuns, withMessages, type EarlierResult } from "./reuse";
import { labName } from "../../report/terminal/test-lines";
import { isDeepStrictEqual } from "node:util";

/** A finished lab part: its result, its cost, and the hashes of its program. */
export type FinishedPart = Pick<Unit, "result" | "cost" | "program">;

export interface GraderContext {
  kit: GraderKit;
  journal: GradeJournal;
  /** The number of submissions to grade in parallel. */
  atOnce: number;
  /** Returns whether this result from the journal may be reused. */
  counts: (name: string, lab: LabGrade) => boolean;
  /**
   * Grades one lab part, locally or remotely. Returns undefined if it was canceled.
   *
   * @param earlier results for the same plan, newest first; a result for the same program is reused instead of running
   *   the tests
   */
  execute(staged: StagedSubmission, lab: LabPlan, earlier: readonly EarlierResult[]): Promise<FinishedPart | undefined>;
  signal: AbortSignal;
  /** Called when a lab part is done. */
  done(unit: Unit, isFromJournal: boolean): void;
}

/**
 * Grades all submissions. Each one's lab parts run in order, because a failed part can make later ones pointless.
 *
 * @returns the grades in the order of the submissions, with undefined for each canceled one
 */
export function gradeAll(
  stagedSubmissions: readonly StagedSubmission[],
  plan: GradingPlan,
  context: GraderContext,
): Promise<readonly (Grade | undefined)[]> {
  const limit = pLimit(context.atOnce);
  const fresh = new Set<Unit>();
  return Promise.all(
    stagedSubmissions.map((staged) => limit(() => new SubmissionGrader(staged, plan, context, fresh).run())),
  );
}

/**
 * Adds the plan's preview, if it has one, to each grade. The preview runs every lab part, because a skipped one would
 * reveal the results that are withheld.
 *
 * @returns undefined for each canceled one
 */
export async function withPreviews(
  grades: readonly Grade[],
  stagedSubmissions: readonly StagedSubmission[],
  { preview }: GradingPlan,
  context: GraderContext,
): Promise<readonly (Grade | undefined)[]> {
  if (preview === undefined) return grades;
  const previews = await gradeAll(stagedSubmissions, { labs: preview, runsAll: true }, context);
  return previews.map((each, i) => each && { ...grades[i], preview: each.labs });
}

/** Counts the lab parts whose results can be reused from the journal. */
export function countReusableParts(
  stagedSubmissions: readonly StagedSubmission[],
  { labs }: GradingPlan,
  { kit, journal, counts }: Pick<GraderContext, "kit" | "journal" | "counts">,
): number {
  const saved = stagedSubmissions.flatMap((staged) => {
    if (staged.open !== undefined) return [];
    const key = { submission: staged.name, submissionHash: staged.hash };
    return labs.flatMap((lab) => {
      const groundHash = groundHashOf(kit, planForSubmission(staged, lab), staged);
      return journal.get({ ...key, groundHash, lab: lab.lab }) ?? [];
    });
  });
  return saved.filter(({ submission, result }) => counts(submission, result)).length;
}

class SubmissionGrader {
  /** The fraction of its maximum points that each lab part has earned. */
  private readonly earned = new Map<string, number>();
  private readonly faults = new Map<string, LabGrade>();

  /** @param fresh the results that this command has computed, which can be reused even with --force */
  constructor(
    private readonly staged: StagedSubmission,
    private readonly plan: GradingPlan,
    private readonly context: GraderContext,
    private readonly fresh: Set<Unit>,
  ) {}

  async run(): Promise<Grade | undefined> {
    const { name: submission, hash: submissionHash, folder, notes } = this.staged;
    const labs: LabGrade[] = [];
    for (const lab of this.plan.labs.map((each) => planForSubmission(this.staged, each))) {
      const result = await this.lab(lab);
      if (result === undefined) return undefined;
      labs.push(result);
      this.earned.set(lab.lab, shareOfPrerequisite(result));
      if (result.status === "fault") this.faults.set(lab.lab, result);
    }
    const buildNotes = new Set(labs.flatMap((lab) => lab.notes ?? []));
    return { submission, submissionHash, folder, notes: [...notes, ...buildNotes], labs };
  }

  /** Returns the result of a lab part whose tests must not run, if this is one. */
  private resultWithoutRunning(lab: LabPlan): LabGrade | undefined {
    const { open, openKind, objection, isSplit, fault } = this.staged;
    if (open !== undefined) return { ...makeUngraded(lab, "fault", open), isOpen: true, openKind, objection };
    if (isSplit) return unsupportedGrade(lab, fault!);
    const failedPrerequisites = failedPrerequisitesOf(lab.lab, this.plan, this.earned);
    const ungradedPrerequisites = failedPrerequisites.filter((need) => this.faults.has(need));
    if (ungradedPrerequisites.length > 0) {
      const because = `Lab ${listed(ungradedPrerequisites.map(labName))} has no grade, and this lab part depends on it.`;
      const isUnsupported = ungradedPrerequisites.some((need) => this.faults.get(need)!.isUnsupported);
      return isUnsupported ? unsupportedGrade(lab, because) : faultGrade(lab, because);
    }
    if (failedPrerequisites.length > 0)
      return makeUngraded(
        lab,
        "not-run",
        `Lab ${listed(failedPrerequisites.map(labName))} failed, and this lab part depends on it.`,
      );
    return undefined;
  }

  /**
   * Returns one lab part's result: from the journal if possible, or else by running its tests. Returns undefined if
   * canceled.
   */
  private async lab(lab: LabPlan): Promise<LabGrade | undefined> {
    const { journal, counts, signal, done: onDone, kit } = this.context;
    const { name: submission, hash: submissionHash, fault } = this.staged;
    const settled = this.resultWithoutRunning(lab);
    if (settled !== undefined) return settled;
    const groundHash = groundHashOf(kit, lab, this.staged);
    const saved = journal.get({ submission, submissionHash, groundHash, lab: lab.lab });

    // An unreadable submission has the same hash as an empty one. So after a fault, reuse a result only if its tests
    // ran.
    const isOfTheseFiles = fault === undefined || saved?.result.status === "graded";
    if (saved !== undefined && isOfTheseFiles && counts(submission, saved.result)) {
      const unit = await this.refreshMessages(saved, lab);
      if (unit !== undefined) onDone(unit, true);
      return unit?.result;
    }
    if (signal.aborted) return undefined;
    const graded =
      fault === undefined
        ? await this.context.execute(this.staged, lab, this.findEarlierResults(groundHash))
        : faultedUnit(lab, fault);
    if (graded === undefined) return undefined;
    const unit = journal.add({ submission, submissionHash, groundHash, explanations: kit.explanations, ...graded });
    this.fresh.add(unit);
    onDone(unit, false);
    return unit.result;
  }

  /** Returns the earlier results to reuse if the submission turns out to compile to the same program, newest first. */
  private findEarlierResults(groundHash: string): EarlierResult[] {
    const { journal, counts, kit } = this.context;
    const { name, hash } = this.staged;
    const samePlan = journal.all().filter((unit) => unit.groundHash === groundHash && unit.program !== undefined);
    return samePlan
      .filter((unit) => this.fresh.has(unit) || counts(name, unit.result))
      .map(({ submission, submissionHash, explanations, result, program }) => {
        const isOwn = submission === name || submissionHash === hash;
        return { result, program, isOwn, hasCurrentMessages: explanations === kit.explanations };
      })
      .reverse();
  }

  /** Updates a stored result's messages to this kit's wording, and keeps its points. Returns undefined if canceled. */
  private async refreshMessages(saved: Unit, lab: LabPlan): Promise<Unit | undefined> {
    const { journal, kit, signal } = this.context;
    const failing = planFailingRuns(saved.result, lab);
    const isCurrent = saved.explanations === kit.explanations || failing.tests.length === 0;
    if (isCurrent || this.staged.fault !== undefined) return saved;
    if (signal.aborted) return undefined;
    const again = await this.context.execute(this.staged, failing, []);
    if (again === undefined) return undefined;
    // If the rerun has no verdict, keep the old messages. The next command will retry.
    if (!isLabGraded(again.result)) return saved;
    return journal.add({ ...saved, explanations: kit.explanations, result: withMessages(saved.result, again.result) });
  }
}

/**
 * Returns the "ground hash": the SHA-256, in hex, of everything besides the submission that a lab part's result depends
 * on.
 */
export function groundHashOf(kit: GraderKit, lab: LabPlan, versions: ByLanguage<string>): string {
  return sha256([`${judgingCodeIdOf(kit, lab.lab)}\n${planHash(lab)}${versionsIn(versions).join()}`]);
}

/** A lab part whose result changed when it was graded again. */
export interface ChangedPart {
  submission: string;
  lab: string;
  what: string;
}

/** Returns `count` evenly spaced items. */
export function sampleOf<T>(all: readonly T[], count: number): T[] {
  const taken = Math.min(count, all.length);
  return Array.from({ length: taken }, (_, i) => all[Math.floor((i * all.length) / taken)]);
}

/** Grades a sample again. The same submission, kit and seeds must give the same verdicts, messages and traces. */
export async function verifyByRegrading(
  sample: readonly StagedSubmission[],
  grades: readonly Grade[],
  plan: GradingPlan,
  { execute }: Pick<GraderContext, "execute">,
  signal: AbortSignal,
): Promise<ChangedPart[]> {
  const saved = indexBy(grades, "submission");
  const differences: ChangedPart[] = [];
  for (const staged of sample) {
    for (const before of saved.get(staged.name)!.labs) {
      const lab = plan.labs.find((each) => each.lab === before.lab)!;
      // A lab part that wasn't run or ended in a fault has no grade to compare.
      if (before.status === "not-run" || before.status === "fault" || signal.aborted) continue;
      const done = await execute(staged, planForSubmission(staged, lab), []);
      const what = done && describeDifference(before, done.result);
      if (what !== undefined) differences.push({ submission: staged.name, lab: lab.lab, what });
    }
  }
  return differences;
}

function describeDifference(before: LabGrade, after: LabGrade): string | undefined {
  if (isDeepStrictEqual(toComparable(before), toComparable(after))) return undefined;
  const test = before.tests.find((each, i) => !isDeepStrictEqual(toComparable(each), toComparable(after.tests[i])));
  if (test === undefined) return `the status changed from ${before.status} to ${after.status}`;
  const other = after.tests.find(({ scenario }) => scenario === test.scenario);
  return `${test.scenario} changed from ${test.verdict} (${test.hash.slice(0, 12)}) to ${other?.verdict} (${other?.hash.slice(0, 12)})`;
}

/**
 * Returns the value as the journal stores it. A machine-dependent test keeps only its verdict, points and note.
 */
function toComparable(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (_, field: Partial<TestGrade> | null) => {
    const { scenario, points, earned, verdict, note } = field ?? {};
    return scenario === undefined || note === undefined ? field : { scenario, points, earned, verdict, note };
  });
}
