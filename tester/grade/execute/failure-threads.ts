/**
 * Explains failed tests in other threads. Diagnoses take an eighth of a class's CPU time. While the grader's main thread made
 * one, the children of all submissions would wait for their next run.
 */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { builtFilePath } from "../../run/kit-identity";
import type { ScenarioResult } from "../../run/result";
import { failureOf } from "./failure";
import type { TestGrade } from "../result";

/** A trace of fewer characters is explained in a few milliseconds: that is worth no thread. */
const LONG_TRACE = 50_000;

/** They don't keep the process alive. There are never more than lab parts that are graded at the same time. */
const idle: Worker[] = [];

/** The same as {@link failureOf}. */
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
    // A machine may have no thread to spare. That only takes longer.
    return failureOf(result, sources);
  }
}
