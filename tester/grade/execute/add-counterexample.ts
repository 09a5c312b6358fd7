/**
 * Shrinks a graded lab part's failure to a counterexample: a short list of steps that fails in the same way on a public
 * seed, so that the student can replay it. The search has a child process of its own, so it can't affect a graded run.
 *
 * The search runs in the grade's sandbox. Its budget counts events rather than time, so every machine finds the same
 * counterexample. The student can go on from there with `raftlab shrink`. `grade-one` starts the search after it has
 * written its result files, but before it prints results.
 *
 * There is no counterexample if the search meets an error or a limit, if no list of steps fails with a public seed, or
 * if the replay token is too long.
 */
import { GivenUp } from "../../base/fault";
import { cutShown, shownLine } from "../../base/text/shown";
import { parseToken } from "../../course/token";
import type { Program } from "../../engine/runtime/program";
import { Trace } from "../../engine/trace/trace";
import { explain } from "../../explain/explain";
import { buildNarrativeTexts } from "../../report/narrative/narrative";
import { withPool } from "../../run/child/with-pool";
import { GRADED_TRACE_MAX } from "../../run/limits";
import type { Runner } from "../../run/runner";
import { shrinkBudget, shrinkRun, type Counterexample } from "../../extra-runs/search/shrink/counterexample";
import { languageOf } from "../../submission/languages";
import type { GradedCounterexample, LabGrade } from "../result";
import type { UnitConditions } from "./unit";
import { methodName } from "../../engine/trace/event";

/**
 * The search budget for a lab part, in simulated events of a TypeScript program. An event in a slower language counts
 * as several.
 */
const WORK_MAX = 150_000;

/** A command must fit into the 8,191 characters of Windows' cmd.exe, with the paths that npx adds. */
const TOKEN_MAX = 6_000;

/** A sentence may quote text from the submission. */
const SENTENCE_MAX = 500;

/**
 * Returns the result, with a counterexample for the first of the tests that yields one. After any error or exceeded
 * limit, it is unchanged.
 */
export async function addCounterexample(
  result: LabGrade,
  tests: readonly string[],
  program: Program,
  { confinement, signal: stop, timeoutMs }: UnitConditions,
): Promise<{ result: LabGrade; cpuMs: number }> {
  let cpuMs = 0;
  if (tests.length === 0 || stop.aborted || timeoutMs <= 0) return { result, cpuMs };
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), timeoutMs);
  const signal = AbortSignal.any([stop, timeout.signal]);
  const work = WORK_MAX / (languageOf(program)?.eventWeight ?? 1);
  const added = await withPool(program, { jobs: 1, confinement, signal }, (run) =>
    shrinkFirst(result, tests, work, async (request) => {
      const reply = await run({ ...request, traceMax: GRADED_TRACE_MAX });
      cpuMs += reply.outcome.cpuMs;
      // A run without a trace hash was killed by the watchdog. The smallest list so far would then depend on the
      // machine, so give up.
      if (reply.played === undefined && reply.outcome.traceHash === "") throw new GivenUp();
      return reply;
    }),
  ).catch(() => result);
  clearTimeout(timer);
  return { result: added, cpuMs };
}

async function shrinkFirst(
  lab: LabGrade,
  names: readonly string[],
  work: number,
  run: Runner["run"],
): Promise<LabGrade> {
  const budget = shrinkBudget(work);
  for (const test of names.flatMap((name) => lab.tests.filter(({ scenario }) => scenario === name))) {
    if (test.failure === undefined || budget.isSpent) continue;
    const shrunk = await shrinkRun(parseToken(test.failure.token)!, { run, budgets: [budget] });
    const counterexample = shrunk.counterexample && toStudentCounterexample(shrunk.counterexample);
    if (counterexample === undefined) continue;
    const failure = { ...test.failure, counterexample };
    return { ...lab, tests: lab.tests.map((each) => (each === test ? { ...test, failure } : each)) };
  }
  return lab;
}

/**
 * Returns the counterexample as the student gets it, or undefined if it can't be handed out. Every step must apply on a
 * public seed, because a skipped one could carry text from the hidden run.
 */
function toStudentCounterexample({
  isPublic,
  list,
  reply: { outcome, trace },
}: Counterexample): GradedCounterexample | undefined {
  if (!isPublic || outcome.skippedSteps !== 0 || outcome.token.length > TOKEN_MAX) return undefined;
  const { events } = Trace.parse(trace!);
  const methods = new Set(events.flatMap((event) => (event.kind === "send" ? methodName(event.method) : [])));
  // A timer step may name an RPC method. A name that this public run never sends could be text from the hidden run.
  if (list.steps.some((step) => step.kind === "timer" && step.method && !methods.has(step.method))) return undefined;
  const mistakeAt = explain({ shown: outcome, trace }).failure?.origin?.n;
  const story = buildNarrativeTexts(events, mistakeAt).map((sentence) => cutShown(shownLine(sentence), SENTENCE_MAX));
  return { token: outcome.token, story };
}
