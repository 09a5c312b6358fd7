/** `raftlab replay TOKEN --engine quickjs`: repeats a run in a second JavaScript engine, and compares the traces. */
import { collectSubmission } from "../../grade/candidate/submission";
import { traceOf } from "../../explain/parsed-trace";
import { renderWarnings } from "../../report/problems";
import { compile } from "../../run/gate/compile";
import { EXIT } from "../../run/outcome";
import { loadInQuickJS } from "../../run/quickjs";
import { runOnce } from "../../run/run-once";
import { cutShown, line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { firstDifference, type Trace } from "../../engine/trace/trace";
import { rerunInChild } from "../rerun";
import { chooseRepeatableRun, type ChosenRun } from "../choose";
import { say } from "../say";
import { submissionFolder, type SubmissionOptions } from "../submission";

const SHOWN_MAX = 300;

/**
 * Reports whether QuickJS produces the same trace as V8.
 *
 * @returns the exit code: 0 if the traces match, 2 if they differ or the run left no trace
 */
export async function replayInQuickJS(token: string, options: SubmissionOptions): Promise<number> {
  const chosen = chooseRepeatableRun(token);
  const impl = submissionFolder(options, chosen.run.protocol);
  const [result] = (await rerunInChild(chosen, impl)).scenarios;
  // `shown` is the run that the result reports. Without a hash, it left no trace to compare.
  const quickJsTrace = result?.shown?.traceHash ? await traceInQuickJS(impl, chosen) : undefined;
  if (result?.trace === undefined || quickJsTrace === undefined) {
    say(line`\nSkipped QuickJS: there is no trace to compare.`);
    return EXIT.unknown;
  }
  const difference = firstDifference(traceOf(result.shown!, result.trace), quickJsTrace);
  say(paragraph([line``, ...describeComparison(difference, quickJsTrace.events.length)]));
  if (difference === undefined) return EXIT.pass;
  const { engineLint } =
    // oxlint-disable-next-line typescript/no-require-imports -- TypeScript is slow to load
    require("../../submission/compiler/engine-lint") as typeof import("../../submission/compiler/engine-lint");
  const warnings = collectSubmission(impl).files.flatMap(({ name, text }) => engineLint(name, text));
  if (warnings.length > 0) say(renderWarnings(warnings, impl));
  return EXIT.unknown;
}

async function traceInQuickJS(impl: string, { run, scenario }: ChosenRun): Promise<Trace | undefined> {
  const compiled = await compile(impl, scenario.role ?? "raft", run.protocol);
  if (!compiled.ok) return undefined;
  const program = await loadInQuickJS(compiled.program);
  return (await runOnce(program, scenario, run.seed, run.edits)).trace;
}

function describeComparison(difference: ReturnType<typeof firstDifference>, events: number): Shown[] {
  if (difference === undefined) return [line`QuickJS produced the same trace as V8: ${events} events.`];
  const { n, a, b } = difference;
  const formatEvent = (event = "the run has ended"): Shown => cutShown(shownLine(event), SHOWN_MAX);
  return [
    line`QuickJS and V8 produced different traces, starting at event ${n}:`,
    line`  V8       ${formatEvent(a)}`,
    line`  QuickJS  ${formatEvent(b)}`,
    line`This may not be a bug. See "Another engine" in docs/internals/determinism.md.`,
  ];
}
