/**
 * Checks whether a code change fixed a failure. It reruns the failed run, then similar runs, then the lab part as in
 * grading.
 */
import { KitFault, MachineFault } from "../../base/fault";
import { sumBy } from "../../base/sum";
import type { RunName } from "../../course/run-name";
import { isAudit, parseEdits } from "../../engine/trace/edit";
import { explain } from "../../explain/explain";
import type { RunReport } from "../../explain/run-report";
import { batchesOf, search, type Strategy } from "../../run/search/search";
import { isStuck } from "../../run/order/early-stop";
import { workOf, type RunOutcome } from "../../run/outcome";
import { QUICK_FOLLOW_UPS, type RunReply, type RunRequest } from "../../run/child/child-messages";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { passesWithoutItsStalls } from "./missed-stalls";
import { neighboursOf } from "./neighbours";
import { likenessOf, type Likeness } from "./same-cause";

/**
 * `fixed`: the old code fails, and every run of the new code passes.
 * `masked`: the failed run ends differently now, but another run fails in the original way.
 * `unchanged`: the failed run fails as before. `broken elsewhere`: no run fails in the original way, but one violates
 * another law or has another cause, which may hide the first.
 */
export type FixVerdict = "fixed" | "masked" | "unchanged" | "broken elsewhere";

export interface FixFinding {
  answer: FixVerdict;
  /**
   * The failed run with the old code, or with the new code if the old is gone. `now` is the same run with the new code.
   */
  failed: RunOutcome;
  now: RunOutcome;
  /** A run in which the new code fails. It is absent if the failure is fixed. */
  shows?: RunOutcome;
  /** Whether `shows` provably has the original cause. */
  isSameCause?: boolean;
  /** The number of runs with the new code, not counting audits and walks. */
  runs: number;
}

export interface NoAnswer {
  answer?: undefined;
  why: "passed before" | "no failure seen" | "other stalls" | "not judged" | "stopped";
  /** The run that passed with the old code, that was never seen to fail, or that has no verdict. */
  run?: RunOutcome;
}

export interface Programs {
  /** Absent if the old code wasn't saved. Any failure may then be the original one. */
  before?: ((request: RunRequest) => Promise<RunReply>) | undefined;
  after(request: RunRequest): Promise<RunReply>;
  /** Runs the whole lab part with the new code, on the grade tier's seeds. */
  labPart(endsAfter: (result: ScenarioResult) => boolean): Promise<SuiteResult>;
}

/** A run with the new code, compared with the original failure. */
interface Tried {
  run: RunOutcome;
  likeness: Likeness;
}

/** The number of concurrent runs. It is constant, so that the answer doesn't depend on the machine. */
const CONCURRENT_RUNS = 4;

/** The work after which no further similar run begins, in events. Long runs would take longer than the lab part. */
const SIMILAR_WORK_MAX = 150_000;

/** @param smaller a shrunk version of the failed run @throws GivenUp if the runs were canceled */
export async function checkFix(
  name: RunName,
  smaller: RunName | undefined,
  programs: Programs,
): Promise<FixFinding | NoAnswer> {
  // A failure that only an audit found can reappear only with audits enabled.
  const followUpPlan = parseEdits(name.edits).some(isAudit) ? QUICK_FOLLOW_UPS : undefined;
  const request: RunRequest = { ...name, trace: "unless passed", followUpPlan };
  const { before = (asked) => programs.after({ ...asked, followUpPlan: undefined, trace: "always" }) } = programs;
  const [old, edited] = await Promise.all([before({ ...request, runSize: true }), programs.after(request)]);
  const failed = old.outcome;
  const now = edited.outcome;
  if (programs.before !== undefined && failed.verdict !== "fail") return { why: "passed before", run: failed };
  if (passesWithoutItsStalls(failed, old.trace)) return { why: "other stalls", run: failed };
  if (!isJudged(now)) return { why: "not judged", run: now };
  const original = reportOn(old);
  const judge = (report: RunReport): Tried => {
    const { run } = report;
    const isAnyFailure = programs.before === undefined && run.verdict === "fail";
    return { run, likeness: isAnyFailure ? "unknown" : likenessOf(original, report) };
  };
  const runs = [judge(reportOn(edited))];
  function* near(): Strategy {
    for (const some of batchesOf(neighboursOf(name, old.runSize, smaller), CONCURRENT_RUNS)) {
      const work = sumBy(runs, ({ run }) => workOf(run) * (1 + (run.followUps ?? 0)));
      if (runs.some(ends) || work > SIMILAR_WORK_MAX) return;
      const replies = yield some.map((each) => ({ ...request, ...each, skipsHash: true }));
      runs.push(
        ...replies.flatMap((reply) => (reply && reply.outcome.verdict !== "unknown" ? judge(reportOn(reply)) : [])),
      );
    }
  }
  const { isComplete } = await search(near(), {
    run: programs.after,
    ignores: (fault) => !(fault instanceof MachineFault),
  });
  if (!isComplete) return { why: "stopped" };
  if (runs.some(ends)) return answerFrom(failed, runs);
  // Only the run that a test shows has a trace.
  const triedIn = ({ runs, shown, trace }: ScenarioResult): Tried[] =>
    runs.map((run) => judge(explain({ shown: run, trace: run === shown ? trace : undefined })));
  const suite = await programs.labPart((result) => triedIn(result).some(ends));
  if (suite.fault !== undefined) throw new KitFault(suite.fault);
  runs.push(...suite.scenarios.flatMap(triedIn));
  const found = answerFrom(failed, runs);
  const isWhole = suite.scenarios.length > 0 && !suite.isInterrupted;
  return isWhole || found.answer === "masked" ? found : { why: "stopped" };
}

function reportOn({ outcome, trace }: RunReply): RunReport {
  return explain({ shown: outcome, trace });
}

function ends({ run, likeness }: Tried): boolean {
  return likeness !== "different" || (run.verdict === "fail" && isStuck({ shown: run }));
}

/** Only a passing run shows that the law holds. A run that ends early may not have gotten far enough to violate it. */
function answerFrom(failed: RunOutcome, tried: readonly Tried[]): FixFinding | NoAnswer {
  const runs = tried.map(({ run }) => run);
  const facts = { failed, now: runs[0], runs: runs.length };
  const alike = tried.find(({ likeness }) => likeness !== "different");
  if (alike !== undefined) {
    // If the edits differ, the run itself passes now, and a different audit of it fails.
    const answer = alike === tried[0] && alike.run.edits === failed.edits ? "unchanged" : "masked";
    return { ...facts, answer, shows: alike.run, isSameCause: alike.likeness === "same" };
  }
  const other = runs.find(({ verdict }) => verdict === "fail");
  if (other !== undefined) return { ...facts, answer: "broken elsewhere", shows: other };
  const open = runs.find((run) => !isJudged(run));
  if (open !== undefined) return { why: "not judged", run: open };
  // Without the old code, nothing shows that the run ever failed. The token may be mistyped.
  return failed.verdict === "fail" ? { ...facts, answer: "fixed" } : { why: "no failure seen", run: failed };
}

function isJudged({ verdict }: RunOutcome): boolean {
  return verdict === "pass" || verdict === "fail";
}
