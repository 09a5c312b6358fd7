/** Checks whether a code change fixed a failure. It reruns the failed run, then similar runs, then the lab part as in grading. */
import { KitFault, MachineFault } from "../../base/fault";
import type { RunName } from "../../course/run-name";
import { isAudit, parseEdits } from "../../engine/trace/edit";
import { errorKey } from "../../laws/submission-errors";
import type { RunReply, RunRequest } from "../../run/child/child-messages";
import type { RunOutcome } from "../../run/outcome";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { isStuck } from "../../run/order/early-stop";
import { batchesOf, search, type Strategy } from "../../run/search/search";
import { neighboursOf } from "./neighbours";

/**
 * `fixed`: every run passes. `masked`: the failed run ends differently now, but another run still violates the same law.
 * `unchanged`: the failed run fails as before. `broken elsewhere`: no run violates that law, but one violates another law, which
 * may hide the first.
 */
export type Answer = "fixed" | "masked" | "unchanged" | "broken elsewhere";

export interface Finding {
  answer: Answer;
  /** The failed run with the old code. `now` is the same run with the new code. */
  failed: RunOutcome;
  now: RunOutcome;
  /** A run in which the new code fails. It is absent if the failure is fixed. */
  shows?: RunOutcome;
  /** The number of runs with the new code, not counting audits and walks. */
  runs: number;
}

export interface NoAnswer {
  answer?: undefined;
  why: "passed before" | "not judged" | "stopped";
  /** The run that passed with the old code, or that has no verdict. */
  run?: RunOutcome;
}

export interface Programs {
  before(request: RunRequest): Promise<RunReply>;
  after(request: RunRequest): Promise<RunReply>;
  /** Runs the whole lab part with the new code, on the grade tier's seeds. */
  labPart(endsAfter: (result: ScenarioResult) => boolean): Promise<SuiteResult>;
}

/** The number of concurrent runs. It is constant, so that the answer doesn't depend on the machine. */
const CONCURRENT_RUNS = 4;

/** @param smaller a shrunk version of the failed run @throws GivenUp if the runs were canceled */
export async function checkFix(
  name: RunName,
  smaller: RunName | undefined,
  programs: Programs,
): Promise<Finding | NoAnswer> {
  // A failure that only an audit found can reappear only with audits enabled.
  const request: RunRequest = { ...name, trace: "never", followsUp: parseEdits(name.edits).some(isAudit) || undefined };
  const [old, edited] = await Promise.all([programs.before({ ...request, runSize: true }), programs.after(request)]);
  const [failed, now] = [old.outcome, edited.outcome];
  if (failed.verdict !== "fail") return { why: "passed before", run: failed };
  if (!isJudged(now)) return { why: "not judged", run: now };
  // If the edits differ, the run itself passes now, and a different audit of it fails.
  const answer = now.edits === failed.edits ? "unchanged" : "masked";
  if (isSameViolation(failed, now)) return { answer, failed, now, shows: now, runs: 1 };
  const runs = [now];
  const ends = (run: RunOutcome): boolean =>
    isSameViolation(failed, run) || (run.verdict === "fail" && isStuck({ shown: run }));
  function* near(): Strategy {
    for (const some of batchesOf(neighboursOf(name, old.runSize, smaller), CONCURRENT_RUNS)) {
      if (runs.some(ends)) return;
      const replies = yield some.map((each) => ({ ...request, ...each }));
      runs.push(...replies.flatMap((reply) => reply?.outcome ?? []).filter(({ verdict }) => verdict !== "unknown"));
    }
  }
  const { isComplete } = await search(near(), {
    run: programs.after,
    ignores: (fault) => !(fault instanceof MachineFault),
  });
  if (!isComplete) return { why: "stopped" };
  if (runs.some(ends)) return answerFrom(failed, runs);
  const suite = await programs.labPart((result) => result.runs.some(ends));
  if (suite.fault !== undefined) throw new KitFault(suite.fault);
  runs.push(...suite.scenarios.flatMap((result) => result.runs));
  const found = answerFrom(failed, runs);
  const isWhole = suite.scenarios.length > 0 && !suite.isInterrupted;
  return isWhole || found.answer === "masked" ? found : { why: "stopped" };
}

/** Only a passing run shows that the law holds. A run that ends early may not have gotten far enough to violate it. */
function answerFrom(failed: RunOutcome, runs: readonly RunOutcome[]): Finding | NoAnswer {
  const facts = { failed, now: runs[0], runs: runs.length };
  const alike = runs.find((run) => isSameViolation(failed, run));
  if (alike !== undefined) return { ...facts, answer: "masked", shows: alike };
  const other = runs.find(({ verdict }) => verdict === "fail");
  if (other !== undefined) return { ...facts, answer: "broken elsewhere", shows: other };
  const open = runs.find((run) => !isJudged(run));
  return open === undefined ? { ...facts, answer: "fixed" } : { why: "not judged", run: open };
}

function isJudged({ verdict }: RunOutcome): boolean {
  return verdict === "pass" || verdict === "fail";
}

/** Whether two runs violate the same law, and with the same error if the code threw one. */
function isSameViolation({ violation: a }: RunOutcome, { violation: b, verdict }: RunOutcome): boolean {
  if (a === undefined || b === undefined || verdict !== "fail" || a.law !== b.law) return false;
  return a.frames.length === 0 || errorKey(a.what) === errorKey(b.what);
}
