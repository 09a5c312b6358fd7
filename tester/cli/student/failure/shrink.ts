/**
 * `raftlab shrink`: turns a failed run into a counterexample, a short list of steps that fails in the same way and is
 * easier to understand.
 */
import { ignoreMachineErrors } from "../../../base/machine-error";
import { line } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import { labPart } from "../../../course/registry";
import type { RunName } from "../../../course/run-name";
import type { Program } from "../../../engine/runtime/program";
import { replayLine } from "../../../report/failure-sections";
import type { RunReply } from "../../../run/child/child-messages";
import { Pool } from "../../../run/child/pool";
import { chooseJobs } from "../../../run/jobs";
import { EXIT } from "../../../run/outcome";
import { Inspector } from "../../../run/suite/inspector";
import { buildInstrumented } from "../../../run/suite/instrumented";
import { chooseRepeatableRun } from "../../choose";
import { compileOrReport } from "../../compiled-program";
import { saveLongToken } from "../../failure-files";
import { interruptSignal } from "../../interrupt";
import { failuresFolder } from "../../saved-failure";
import { writeJson } from "../../output";
import { say, sayWrapped } from "../../say";
import { submissionFolder, type SubmissionOptions } from "../../submission";
import { findCounterexample, FINISH_MS, whyNoCounterexample, type CounterexampleSearch } from "./find-counterexample";
import { saveCounterexample, showCounterexample, type DiagnosedCounterexample } from "./show-counterexample";

/** The raw command-line options of `raftlab shrink`. */
interface ShrinkOptions extends SubmissionOptions {
  budget: string;
  jobs?: string;
  json?: string;
}

function parseBudgetSeconds(text: string): number {
  const seconds = /^\d{1,5}$/.test(text) ? Number(text) : 0;
  if (seconds < 1)
    throw new UsageError(`"${text}" is not a budget. Use a whole number of CPU seconds from 1 to 99999.`);
  return seconds;
}

/** Runs `raftlab shrink TOKEN`, and returns the exit code. */
export async function shrink(token: string, options: ShrinkOptions): Promise<number> {
  const { run: name } = chooseRepeatableRun(token);
  const impl = submissionFolder(options, name.protocol);
  const seconds = parseBudgetSeconds(options.budget);
  // The option is only checked, because the search plays one run at a time.
  chooseJobs(options.jobs);
  const program = await compileOrReport(name.lab, impl, name.protocol);
  if (program === undefined) return EXIT.fail;
  const signal = interruptSignal(FINISH_MS);
  sayWrapped(line`Searching for a counterexample. Press Ctrl-C to see the smallest so far.`);
  const { searched, diagnosed } = await searchAndSave(name, { impl, program, seconds, signal });
  if (diagnosed === undefined) reportNoCounterexample(searched, impl);
  else showCounterexample(searched, diagnosed, impl);
  const { outcome } = searched.original;
  if (outcome.verdict === "fail" && searched.original.runSize !== undefined) writeJson(options.json, toJson(searched));
  options.compareWithGrade?.([{ runs: [outcome] }]);
  return EXIT[outcome.verdict];
}

interface SearchSetup {
  impl: string;
  program: Program;
  seconds: number;
  signal: AbortSignal;
}

/**
 * Searches for a counterexample, and saves it if there is one. The search and the diagnosis share one build and one
 * warm child process.
 */
export async function searchAndSave(
  name: RunName,
  { impl, program, seconds, signal }: SearchSetup,
): Promise<{ searched: CounterexampleSearch; diagnosed: DiagnosedCounterexample | undefined }> {
  const newRunner = (built: Program): Pool => new Pool(built, 1);
  const runner = newRunner(program);
  // A second build may outlast the time that is left after Ctrl-C, so the diagnosis then does without it.
  const inspector = new Inspector({ program, runner }, () =>
    buildInstrumented(program, labPart(name.lab).role, { impl, protocol: program.protocol, signal, newRunner }),
  );
  try {
    const searched = await findCounterexample(name, (request) => runner.run(request), seconds, signal);
    return {
      searched,
      diagnosed: searched.counterexample && (await saveCounterexample(searched, impl, program, inspector)),
    };
  } finally {
    await inspector.close();
    runner.close();
  }
}

function reportNoCounterexample(searched: CounterexampleSearch, impl: string): void {
  const { verdict, token } = searched.original.outcome;
  if (verdict !== "fail") return say(whyNoCounterexample(searched));
  ignoreMachineErrors(() => saveLongToken(token, failuresFolder()));
  sayWrapped(line`${whyNoCounterexample(searched)} Debug the original run instead.`);
  say(replayLine(token, impl));
}

/** Without a counterexample, `smaller` is the original run. */
function toJson({ original, counterexample, runs, isComplete, cpuMs }: CounterexampleSearch): object {
  const best = counterexample?.reply ?? original;
  const { token, violation, traceHash } = best.outcome;
  const from = { token: original.outcome.token, ...sizes(original) };
  const smaller = { token, law: violation!.law, ...sizes(best), traceHash };
  return { format: "raftlab/shrink/1", from, smaller, runs, isComplete, cpuMs };
}

function sizes({ runSize }: RunReply): Record<string, number> {
  const { servers, faults, commands, delivered, lengthUs } = runSize!;
  return { servers, faults, commands, delivered, lengthUs };
}
