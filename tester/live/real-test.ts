/** Runs a test on real processes, and judges its runs. */
import { mkdirSync, renameSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import type { Program } from "../engine/realm/program";
import type { RunOutcome } from "../run/outcome";
import type { ScenarioResult } from "../run/result";
import { judged } from "../run/verdict";
import type { Scenario } from "../course/scenario";
import { judgeRecord, resultOfRecord } from "./record/judged-record";
import { runReal } from "./real-run";

/** The maximum number of attempts. A run is retried if it has no verdict, which can happen on a busy machine. */
const TRIES = 3;

interface RealTest {
  program: Program;
  scenario: Scenario;
  seed: number;
  /** The path of the record. The cluster's files go into a temporary folder next to it. */
  record: string;
  signal: AbortSignal;
}

/** Executes one run, and retries it while its verdict is unknown. The record is kept unless the run passes. */
export async function testReal({ record, signal, ...run }: RealTest): Promise<ScenarioResult> {
  const data = `${record}.d`;
  for (let tries = 1; ; tries++) {
    rmSync(data, { recursive: true, force: true });
    mkdirSync(dirname(record), { recursive: true });
    const { file, scenarioError } = await runReal({ ...run, data, signal });
    renameSync(file, record);
    rmSync(data, { recursive: true, force: true });
    const result = resultOfRecord(record, judgeRecord(record));
    const checked = result.verdict === "pass" && scenarioError !== undefined ? doubted(result, scenarioError) : result;
    if (checked.verdict === "unknown" && tries < TRIES && !signal.aborted) continue;
    if (checked.verdict === "pass") rmSync(record);
    return checked;
  }
}

function doubted(result: ScenarioResult, reason: string): ScenarioResult {
  const outcome: RunOutcome = { ...result.runs[0], verdict: "unknown", reason };
  return { ...result, verdict: "unknown", runs: [outcome], shown: outcome };
}

/** Combines the results of several seeds into one. It shows the first run with the worst verdict. */
export function together(results: readonly ScenarioResult[]): ScenarioResult {
  const all = judged(
    results.flatMap(({ runs }) => runs),
    results.length,
  );
  const worst = results.find((each) => each.verdict === all.verdict)!;
  return { ...worst, ...all, seedsPlanned: results.length };
}
