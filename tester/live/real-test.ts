/** Runs a test on real processes, and judges its runs. */
import { rmSync } from "node:fs";
import { judgeRuns } from "../run/verdict";
import type { RunOutcome } from "../run/outcome";
import type { ScenarioResult } from "../run/result";
import { judgeRecord, resultOfRecord } from "./record/judged-record";
import { runReal, type RealRun } from "./real-run";

/** The maximum number of attempts. A run is retried if it has no verdict, which can happen on a busy machine. */
const ATTEMPTS_MAX = 3;

/** Executes one run, and retries it while its verdict is unknown. The record stays on disk unless the run passes. */
export async function testReal(run: RealRun): Promise<ScenarioResult> {
  const { file, signal } = run;
  for (let tries = 1; ; tries++) {
    const scenarioError = await runReal(run);
    const result = resultOfRecord(file, judgeRecord(file));
    const checked =
      result.verdict === "pass" && scenarioError !== undefined ? markUnknown(result, scenarioError) : result;
    if (checked.verdict === "unknown" && tries < ATTEMPTS_MAX && !signal.aborted) continue;
    if (checked.verdict === "pass") rmSync(file);
    return checked;
  }
}

function markUnknown(result: ScenarioResult, reason: string): ScenarioResult {
  const outcome: RunOutcome = { ...result.runs[0], verdict: "unknown", reason };
  return { ...result, verdict: "unknown", runs: [outcome], shown: outcome };
}

/** Combines the results of several seeds into one. It shows the first run with the worst verdict. */
export function combineResults(results: readonly ScenarioResult[]): ScenarioResult {
  const all = judgeRuns(
    results.flatMap(({ runs }) => runs),
    results.length,
  );
  const worst = results.find((each) => each.verdict === all.verdict)!;
  return { ...worst, ...all, seedsPlanned: results.length };
}
