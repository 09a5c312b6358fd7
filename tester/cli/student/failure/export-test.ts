/**
 * Runs `raftlab export TOKEN --to test`, which turns a failed run into a test file for the student's my-tests/ folder.
 */
import { existsSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { writeUserFile } from "../../../base/user-path";
import { ignoreMachineErrors } from "../../../base/machine-error";
import { line, shownLine, shownLines } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import type { RunName } from "../../../course/run-name";
import { findStepList } from "../../../engine/trace/edit";
import { Trace } from "../../../engine/trace/trace";
import { explain } from "../../../explain/explain";
import { renderOwnTest } from "../../../report/narrative/own-test";
import type { RunReply } from "../../../run/child/child-messages";
import { withPool } from "../../../run/child/with-pool";
import { EXIT } from "../../../run/outcome";
import type { Runner } from "../../../run/runner";
import { chooseRepeatableRun } from "../../choose";
import { compileOrReport } from "../../compiled-program";
import { interruptSignal } from "../../interrupt";
import { printData, say } from "../../say";
import { submissionFolder, type SubmissionOptions } from "../../submission";
import { findCounterexample, FINISH_MS, whyNoCounterexample } from "./find-counterexample";
import { buildRunNarrative } from "../../../report/narrative/run-narrative";

/** The default budget of `raftlab shrink`, so that both commands find the same counterexample. */
const BUDGET_SECONDS = 20;

/** Returns the exit code. */
export async function exportTest(token: string, options: SubmissionOptions & { out?: string }): Promise<number> {
  const { run: name, scenario } = chooseRepeatableRun(token);
  if (options.out !== undefined && existsSync(options.out))
    throw new UsageError(`${options.out} already exists. Choose another name, or delete it first.`);
  const program = await compileOrReport(name.lab, submissionFolder(options, name.protocol), name.protocol);
  if (program === undefined) return EXIT.fail;
  const uninterrupted = { jobs: 1, signal: new AbortController().signal };
  const { outcome, trace } = await withPool(program, uninterrupted, (run) => obtainStepListRun(name, run));
  if (trace === undefined) throw new UsageError("This run takes too much time or memory to be exported.");
  const narrative = buildRunNarrative(explain({ shown: outcome, trace }), Trace.parse(trace).events);
  const text = renderOwnTest(scenario, findStepList(outcome.edits)!, outcome, narrative);
  const { out } = options;
  if (out === undefined) printData(shownLines(text));
  else {
    // The first test of a lab part has no folder yet. If this fails, writing the file says why.
    ignoreMachineErrors(() => mkdirSync(dirname(out), { recursive: true }));
    writeUserFile(out, text);
    say(line`Test written to ${shownLine(out)}.`);
  }
  return EXIT.pass;
}

/**
 * Returns a run that plays a counterexample's list of steps. A run that already has such a list is used as it is, even
 * if it passes. Any other run is shrunk first.
 */
async function obtainStepListRun(name: RunName, run: Runner["run"]): Promise<RunReply> {
  const signal = interruptSignal(FINISH_MS);
  if (findStepList(name.edits) !== undefined) return run({ ...name, trace: "always" });
  const searched = await findCounterexample(name, run, BUDGET_SECONDS, signal);
  if (searched.counterexample === undefined) throw new UsageError(whyNoCounterexample(searched));
  return searched.counterexample.reply;
}
