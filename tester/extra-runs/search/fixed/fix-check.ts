/**
 * Checks whether a code change fixed a failure, or only hid it. It plays the failed run, then its counterexample (a
 * short list of steps that reproduces it), and then the lab part on fresh seeds. Each run with the new code is compared
 * with the original failure, and the check stops early once one settles the answer.
 *
 * An audit or a walk is an extra run with injected faults. Its violation is "harmless" if the run gives no wrong result
 * and doesn't get stuck when it continues. That is only a warning, unless it recurs.
 */
import { KitError } from "../../../base/fault";
import { sumBy } from "../../../base/sum";
import type { RunName } from "../../../course/run-name";
import { consecutive } from "../../../course/tiers";
import { isAudit, findStepList, filterEdits, parseEdits, printEdits } from "../../../engine/trace/edit";
import { explain } from "../../../explain/explain";
import type { RunReport } from "../../../explain/run-report";
import { splitIntoBatches } from "../search";
import { isStuck } from "../../../run/order/early-stop";
import { isExtraRun, isHarmless, collectWarnings, workOf, type RunOutcome } from "../../../run/outcome";
import { QUICK_FOLLOW_UPS, type RunReply, type RunRequest } from "../../../run/child/child-messages";
import type { ScenarioResult, SuiteResult } from "../../../run/result";
import type { ShrinkResult } from "../shrink/counterexample";
import { findDoubt, type Doubt, type PlayedTwice } from "./doubt";
import { passesWithoutItsStalls } from "./missed-stalls";
import { compareCauses, type Likeness } from "./same-cause";

/**
 * `fixed`: the old code fails, every run of the new code passes, and the steps of any counterexample still apply.
 * `masked`: the failed run ends differently now, but another run fails in the original way.
 * `unchanged`: the failed run fails as before. `broken elsewhere`: no run fails in the original way, but one violates
 * another law or has another cause, which may hide the first. `warning`: a run still breaks the original law, but
 * nothing fails in a way that would cost points.
 */
export type FixVerdict = "fixed" | "masked" | "unchanged" | "broken elsewhere" | "warning";

export interface FixFinding {
  answer: FixVerdict;
  /**
   * The failed run with the old code, or with the new code if the old is gone. `now` is the same run with the new code.
   */
  failed: RunOutcome;
  now: RunOutcome;
  /** A run in which the new code fails. It is absent if the failure is fixed. */
  shows?: RunOutcome;
  /** The token of a run that still breaks the original law, if the answer is `warning`. */
  warned?: string;
  /** Whether `shows` provably has the original cause. */
  isSameCause?: boolean;
  /** The number of runs with the new code, not counting audits and walks. */
  runs: number;
  /** Absent if the failure has none, or if the answer didn't need it. */
  counterexample?: RunName | undefined;
}

export interface NoAnswer {
  answer?: undefined;
  // `other stalls`: the run passed without the thread delays that its token lists. `not judged`: a run has no
  // verdict.
  why: "passed before" | "no failure seen" | "other stalls" | "not judged" | "stopped" | Doubt;
  /** The run that passed with the old code, that was never seen to fail, that has no verdict, or that is in doubt. */
  run?: RunOutcome;
  /** If that run is in doubt: the same run with the new code. */
  now?: RunOutcome;
}

export interface Programs {
  /** Absent if the old code wasn't saved. Any failure may then be the original one. */
  before?: ((request: RunRequest) => Promise<RunReply>) | undefined;
  after(request: RunRequest): Promise<RunReply>;
  /** Returns a counterexample that the old code fails, or why there is none. */
  counterexample(): Promise<RunName | ShrinkResult["whyNone"]>;
  /** Runs the whole lab part with the new code. */
  labPart(endsAfter: (result: ScenarioResult) => boolean): Promise<SuiteResult>;
}

/** A run with the new code, compared with the original failure. */
interface ComparedRun {
  run: RunOutcome;
  likeness: Likeness;
}

/** The number of concurrent runs. It is constant, so that the answer doesn't depend on the machine. */
const CONCURRENT_RUNS = 4;

/** The other seeds on which a counterexample is played, or else the failed test. */
const OTHER_SEEDS = consecutive(1, 12);

/** The work after which no more of those begin, in events. Long runs would take longer than the lab part. */
const SEEDS_WORK_MAX = 150_000;

/** @throws GivenUp if the runs were canceled */
export async function checkFix(name: RunName, programs: Programs): Promise<FixFinding | NoAnswer> {
  // A failure that only an audit found can reappear only with audits enabled.
  const followUpPlan = parseEdits(name.edits).some(isAudit) ? QUICK_FOLLOW_UPS : undefined;
  const request: RunRequest = { ...name, trace: "unless passed", followUpPlan };
  // Without the old code, the new code stands in for it.
  const { before = (oldRequest) => programs.after({ ...oldRequest, followUpPlan: undefined, trace: "always" }) } =
    programs;
  const [old, edited] = await Promise.all([before(request), programs.after(request)]);
  const failed = old.outcome;
  const now = edited.outcome;
  if (programs.before !== undefined && failed.verdict !== "fail") return { why: "passed before", run: failed };
  if (passesWithoutItsStalls(failed, old.trace)) return { why: "other stalls", run: failed };
  if (!isJudged(now)) return { why: "not judged", run: now };
  return new FixCheck(request, explainReply(old), programs).answer(edited);
}

class FixCheck {
  private readonly tried: ComparedRun[] = [];
  private counterexample: RunName | undefined;

  constructor(
    private readonly request: RunRequest,
    private readonly original: RunReport,
    private readonly programs: Programs,
  ) {}

  /** @param edited the failed run with the new code */
  async answer(edited: RunReply): Promise<FixFinding | NoAnswer> {
    const failed = this.original.run;
    this.tried.push(this.compareWithOriginal(explainReply(edited)));
    if (isHarmless(edited.outcome)) await this.playFollowUps();
    const doubt = this.isDecided ? undefined : await this.playOnOtherSeeds();
    const isComplete = this.isDecided || (await this.playLabPart());
    const found = decideAnswer(failed, this.tried);
    if (!isComplete && found.answer !== "masked") return { why: "stopped" };
    if (found.answer === "fixed" && doubt !== undefined) return { why: doubt, run: failed, now: found.now };
    return found.answer === undefined ? found : { ...found, counterexample: this.counterexample };
  }

  private get isDecided(): boolean {
    return this.tried.some(isDecisive);
  }

  /** @param old the same run with the old code. A counterexample may show its bug in another way than the original. */
  private compareWithOriginal(report: RunReport, old?: RunReply): ComparedRun {
    const { run } = report;
    if (run.verdict !== "fail") return { run, likeness: "different" };
    if (this.programs.before === undefined) return { run, likeness: "unknown" };
    const likeness = compareCauses(this.original, report);
    return { run, likeness: likeness === "different" && old ? compareCauses(explainReply(old), report) : likeness };
  }

  /** A harmless violation still costs points if other audits or walks of its seed repeat it. */
  private async playFollowUps(): Promise<void> {
    const reply = await this.programs.after({ ...this.request, edits: "", followUpPlan: QUICK_FOLLOW_UPS });
    this.tried.push(this.compareWithOriginal(explainReply(reply)));
  }

  /** Plays the counterexample, or else the failed test, on several seeds. */
  private async playOnOtherSeeds(): Promise<Doubt | undefined> {
    const { request, programs } = this;
    const found = findStepList(request.edits) === undefined ? await programs.counterexample() : request;
    // `found` is either a counterexample or a string that says why there is none.
    if (typeof found === "object") {
      this.counterexample = found;
      const { run } = this.original;
      // A counterexample ends at the violation, so it can't show a wrong result that came later.
      const asExtraRun = (isExtraRun(run) && run.harm !== "wrong result") || undefined;
      return findDoubt(await this.playSeeds({ ...found, trace: "unless passed", asExtraRun }, programs.before));
    }
    // There is no counterexample, so repeat the test. Keep a walk's edit, which selects its faults. Other edits fit
    // only their own seed.
    const edits = printEdits(filterEdits(parseEdits(request.edits), "walk"));
    const isRare = findDoubt(await this.playSeeds({ ...request, edits }, programs.before)) !== undefined;
    return isRare || found === "not repeated" ? "none found" : undefined;
  }

  /** @param before plays each seed with the old code too */
  private async playSeeds(request: RunRequest, before?: Programs["before"]): Promise<PlayedTwice[]> {
    const played: PlayedTwice[] = [];
    // Only a list has steps to compare. The old code may take seconds for any other run, as in an endless loop.
    const needsOld = (): boolean => this.counterexample !== undefined || findDoubt(played) !== undefined;
    const play = (seed: number) =>
      Promise.all([
        this.programs.after({ ...request, seed, skipsHash: true }),
        needsOld() ? before?.({ ...request, seed }) : undefined,
      ]);
    for (const seeds of splitIntoBatches([...new Set([request.seed, ...OTHER_SEEDS])], CONCURRENT_RUNS)) {
      for (const [now, old] of await Promise.all(seeds.map(play))) {
        this.tried.push(this.compareWithOriginal(explainReply(now), old));
        if (old !== undefined) played.push({ old: old.outcome, now: now.outcome });
      }
      const work = sumBy(this.tried.slice(1), ({ run }) => workOf(run) * (1 + (run.followUps ?? 0)));
      if (this.isDecided || work > SEEDS_WORK_MAX) break;
    }
    return played;
  }

  /** Returns false if it was interrupted. */
  private async playLabPart(): Promise<boolean> {
    // Only the run that a test shows has a trace.
    const compareRuns = ({ runs, shown, trace }: ScenarioResult): ComparedRun[] =>
      runs.map((run) => this.compareWithOriginal(explain({ shown: run, trace: run === shown ? trace : undefined })));
    const suite = await this.programs.labPart((result) => compareRuns(result).some(isDecisive));
    if (suite.fault !== undefined) throw new KitError(suite.fault);
    this.tried.push(...suite.scenarios.flatMap(compareRuns));
    return suite.scenarios.length > 0 && !suite.isInterrupted;
  }
}

function explainReply({ outcome, trace }: RunReply): RunReport {
  return explain({ shown: outcome, trace });
}

/**
 * Whether a run settles the answer: it costs points, and either may be the original bug or is a runaway, after which
 * more runs would be slow.
 */
function isDecisive({ run, likeness }: ComparedRun): boolean {
  return costsPoints(run) && (likeness !== "different" || isStuck({ shown: run }));
}

/** Whether a grade would charge for the run. */
function costsPoints(run: RunOutcome): boolean {
  return run.verdict === "fail" && !isHarmless(run);
}

/**
 * Draws the answer from all runs with the new code. The first of them is the originally failed run. Only a passing run
 * shows that the law holds. A run that ends early may not have gotten far enough to violate it.
 */
function decideAnswer(failed: RunOutcome, tried: readonly ComparedRun[]): FixFinding | NoAnswer {
  const runs = tried.map(({ run }) => run);
  const facts = { failed, now: runs[0], runs: runs.length };
  const firstAlike = tried.find(({ likeness }) => likeness !== "different");
  const firstCostly = runs.find(costsPoints);
  const alikeAndCostly = tried.find(({ run, likeness }) => likeness !== "different" && costsPoints(run));
  if (alikeAndCostly !== undefined) {
    // If the edits differ, the run itself passes now, and a different audit of it fails.
    const answer = firstAlike === tried[0] && firstAlike.run.edits === failed.edits ? "unchanged" : "masked";
    return { ...facts, answer, shows: alikeAndCostly.run, isSameCause: alikeAndCostly.likeness === "same" };
  }
  // The original law is still broken, without harm, and some other failure costs points.
  if (firstAlike !== undefined && firstCostly !== undefined)
    return { ...facts, answer: "masked", shows: firstCostly, isSameCause: false };
  if (firstCostly !== undefined) return { ...facts, answer: "broken elsewhere", shows: firstCostly };
  const unjudged = runs.find((run) => !isJudged(run));
  if (unjudged !== undefined) return { why: "not judged", run: unjudged };
  const warned =
    firstAlike?.run ?? collectWarnings(runs).find(({ law }) => law !== undefined && law === failed.violation?.law);
  if (warned !== undefined) return { ...facts, answer: "warning", warned: warned.token };
  // Without the old code, nothing shows that the run ever failed. The token may be mistyped.
  return failed.verdict === "fail" ? { ...facts, answer: "fixed" } : { why: "no failure seen", run: failed };
}

function isJudged({ verdict }: RunOutcome): boolean {
  return verdict === "pass" || verdict === "fail";
}
