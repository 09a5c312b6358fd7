import { counted } from "../../../base/text/counted";
import { cpuMs } from "../../../base/platform/cpu-clock";
import { fixed, line, paragraph, shown, shownLine, type Shown } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import { describeRunSize, remainingSteps } from "../../../search/shrink/describe-run";
import { shrinkRun, type Shrunk } from "../../../search/shrink/counterexample";
import { progressOn } from "../../../report/terminal/progress";
import { chooseJobs } from "../../../run/jobs";
import { EXIT } from "../../../run/outcome";
import { SearchBudget } from "../../../run/search/budget";
import { withPool } from "../../../run/child/with-pool";
import type { RunReply } from "../../../run/child/child-messages";
import { Trace } from "../../../engine/trace/trace";
import { chooseRepeatableRun } from "../../choose";
import { compiledFor } from "../../compiled-program";
import { interruptSignal } from "../../interrupt";
import { writeJson } from "../../output";
import { say, sayWrapped } from "../../say";
import { submissionFolder, type SubmissionAsked } from "../../submission";
import { showFound } from "./show-found";

/** The raw command-line options of `raftlab shrink`. */
interface ShrinkOptions extends SubmissionAsked {
  budget: string;
  jobs?: string;
  json?: string;
}

function budgetSecondsOf(text: string): number {
  const seconds = /^\d{1,5}$/.test(text) ? Number(text) : 0;
  if (seconds < 1)
    throw new UsageError(`"${text}" is not a budget. Use a whole number of CPU seconds from 1 to 99999.`);
  return seconds;
}

/** Runs `raftlab shrink TOKEN`, which looks for a smaller run that fails in the same way. Returns the exit code. */
export async function shrink(token: string, options: ShrinkOptions): Promise<number> {
  const { run: name } = chooseRepeatableRun(token);
  const impl = submissionFolder(options, name.protocol);
  const seconds = budgetSecondsOf(options.budget);
  const jobs = chooseJobs(options.jobs);
  const program = await compiledFor(name.lab, impl, name.protocol);
  if (program === undefined) return EXIT.fail;
  const signal = interruptSignal();
  const most = shownLine(options.budget);
  say(
    line`Searching for a smaller run, using up to ${most} s of CPU time. Press Ctrl-C to stop and see the smallest so far.`,
  );
  const progress = progressOn(process.stderr, "CPU seconds");
  const budget = SearchBudget.ofCpuTime(seconds * 1_000, cpuMs);
  const update = (): void => progress.update(Math.round(budget.spent / 1_000), seconds);
  const shrunk = await withPool(program, { jobs, signal }, (run) =>
    shrinkRun(name, { run, budgets: [budget], progress: update }),
  ).finally(() => progress.clear());
  if (shrunk === undefined) {
    say(line`Stopped before the original run finished.`);
    return EXIT.unknown;
  }
  const code = await report(shrunk, { impl, options, spentMs: budget.spent, isInterrupted: signal.aborted });
  options.compareWithGrade?.([{ runs: [shrunk.reply.outcome] }]);
  return code;
}

interface ReportContext {
  impl: string;
  options: ShrinkOptions;
  spentMs: number;
  isInterrupted: boolean;
}

async function report(shrunk: Shrunk, context: ReportContext): Promise<number> {
  const { options } = context;
  const { first, best, reply } = shrunk;
  if (first === undefined || best === undefined) {
    say(whyNotShrunk(reply));
    return EXIT[reply.outcome.verdict];
  }
  if (best === first) sayWrapped(line`No smaller run fails in the same way (${effortOf(shrunk, context)}).`);
  else await showSmaller(shrunk, context);
  if (options.json !== undefined) {
    const { token, runs, isComplete } = shrunk;
    const smaller = {
      token,
      law: best.reply.outcome.violation!.law,
      ...sizes(best),
      traceHash: best.reply.outcome.traceHash,
    };
    const from = { token: reply.outcome.token, ...sizes(first) };
    writeJson(options.json, { format: "raftlab/shrink/1", from, smaller, runs, isComplete, cpuMs: context.spentMs });
  }
  return EXIT.fail;
}

function sizes({ runSize }: NonNullable<Shrunk["best"]>): Record<string, number> {
  const { servers, faults, commands, delivered, lengthUs } = runSize;
  return { servers, faults, commands, delivered, lengthUs };
}

function whyNotShrunk({ outcome }: RunReply): Shown {
  const { verdict } = outcome;
  const token = shownLine(outcome.token);
  if (verdict === "pass") return line`${token} passes with this submission, so there is nothing to shrink.`;
  if (verdict === "not-started")
    return line`${token} reaches code that isn't written yet, so there is nothing to shrink.`;
  if (verdict === "unknown") return line`${token} has no verdict, so there is nothing to compare smaller runs with.`;
  return line`${token} was stopped because it took too much time or memory. Such a run can't be shrunk.`;
}

function effortOf({ runs, isComplete }: Shrunk, { spentMs, isInterrupted }: ReportContext): Shown {
  const end = isComplete ? "" : isInterrupted ? "; interrupted" : "; stopped because the budget ran out";
  return line`${counted(runs, "run")}, ${fixed(spentMs / 1_000, 1)} s of CPU time${end}`;
}

async function showSmaller(shrunk: Shrunk, context: ReportContext): Promise<void> {
  const { runSize, reply } = shrunk.best!;
  // A very long run has no trace.
  const steps = remainingSteps(Trace.parse(reply.trace ?? "").events, runSize.servers);
  say(
    paragraph([
      line``,
      line`  Before:    ${shown(describeRunSize(shrunk.first!.runSize))}`,
      line`  Smaller:   ${shown(describeRunSize(runSize))} (${effortOf(shrunk, context)})`,
      line``,
      line`  The smaller run has ${counted(runSize.servers, "server")}${steps.length === 0 ? "." : ", and these steps:"}`,
      ...steps.map((each) => line`    ${shown(each)}`),
      line``,
    ]),
  );
  await showFound(shrunk.token, context.impl);
}
