/**
 * Explains failed tests in worker threads. Diagnosis takes an eighth of the CPU time needed to grade a class. If it ran
 * on the main thread, every submission's child processes would sit idle while they waited for their next run.
 */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { builtFilePath } from "../../run/kit-identity";
import type { ScenarioResult } from "../../run/result";
import { failureOf } from "./failure";
import type { TestGrade } from "../result";

/** A trace with fewer characters than this takes only milliseconds to explain, so it isn't worth a thread. */
const LONG_TRACE = 50_000;

/**
 * The idle threads, which don't keep the process alive. There is at most one for each lab part being graded in
 * parallel.
 */
const idle: Worker[] = [];

/** Calls {@link failureOf}, in a worker thread if the trace is long. */
export async function failureInThread(result: ScenarioResult, sources: string): Promise<TestGrade["failure"]> {
  if ((result.trace?.length ?? 0) < LONG_TRACE) return failureOf(result, sources);
  try {
    const worker = idle.pop() ?? new Worker(builtFilePath("failure-worker.js"));
    worker.postMessage([result, sources]);
    worker.ref();
    const [failure] = (await once(worker, "message")) as [TestGrade["failure"]];
    worker.unref();
    idle.push(worker);
    return failure;
  } catch {
    // The machine may be out of threads, so fall back to the main thread.
    return failureOf(result, sources);
  }
}
