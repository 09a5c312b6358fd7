/** Prints and saves the counterexample that `raftlab shrink` has found. */
import { counted } from "../../../base/text/counted";
import { line, paragraph, shownLine, type Shown } from "../../../base/text/shown";
import type { Program } from "../../../engine/runtime/program";
import { withRunReport, type ExplainedResult } from "../../../explain/explain";
import { replayLine } from "../../../report/failure-sections";
import { fixedCommand, ownTestCommand } from "../../../report/run-commands";
import { BEST_EVIDENCE, renderCounterexample, rateEvidence } from "../../../report/narrative/counterexample";
import type { RunReply } from "../../../run/child/child-messages";
import { isHarmless } from "../../../run/outcome";
import type { Inspector } from "../../../run/suite/inspector";
import { resultOfFailure } from "../../../run/suite/saved-runs";
import { writeTimeline } from "../../failure-files";
import { saveFailure } from "../../saved-failure";
import { saveRun } from "../../student-suite/saved-runs";
import { failureFiles } from "../../output";
import { paintOfOutput, say, sayWrapped, widthOfOutput } from "../../say";
import type { CounterexampleSearch } from "./find-counterexample";
import { saveLastShown } from "./last-shown";
import { situationOf } from "../../../engine/trace/steps";

export interface DiagnosedCounterexample {
  result: ExplainedResult;
  /** The original run, if it shows the cause better. */
  original: ExplainedResult | undefined;
  page: string | undefined;
}

export async function saveCounterexample(
  search: CounterexampleSearch,
  impl: string,
  program: Program,
  inspector: Inspector,
): Promise<DiagnosedCounterexample> {
  const { reply } = search.counterexample!;
  const { token } = reply.outcome;
  const smaller = { token };
  // Save it first, because a second Ctrl-C may end the command during the diagnosis.
  saveFailure(impl, { verdict: "fail", shown: search.original.outcome, smaller }, program);
  // A counterexample fails on any violation. So if the original run only gave a warning, later commands must use that
  // run and not the counterexample.
  const isWarning = isHarmless(search.original.outcome);
  if (!isWarning) saveRun(impl, token);
  saveLastShown({ token: isWarning ? search.original.outcome.token : token, impl });
  const result = await diagnose(reply, inspector);
  const original = await originalIfBetter(search, result, inspector);
  return { result, original, page: writeTimeline(result, impl, failureFiles()) };
}

export function showCounterexample(
  search: CounterexampleSearch,
  { result, original, page }: DiagnosedCounterexample,
  impl: string,
): void {
  const { token } = result.shown!;
  sayWrapped(line`\n${describeCounterexampleSize(search)}`);
  say(
    paragraph([
      ...renderCounterexample(result, original, { impl, paint: paintOfOutput(), width: widthOfOutput() }),
      ...(page === undefined ? [] : [line`  Diagram:   ${shownLine(page)}`]),
      replayLine(token, impl),
      line`  As a test: ${ownTestCommand(token, impl)}`,
      line`  Once you have edited your code: ${fixedCommand()}`,
    ]),
  );
}

async function diagnose(reply: RunReply, inspector: Inspector): Promise<ExplainedResult> {
  return withRunReport({ ...resultOfFailure(reply), ...(await inspector.of(reply.outcome)) });
}

/** Returns the original run if its diagnosis says more. A short run may be too short to prove a mistake. */
async function originalIfBetter(
  { original, isInterrupted }: CounterexampleSearch,
  short: ExplainedResult,
  inspector: Inspector,
): Promise<ExplainedResult | undefined> {
  if (isInterrupted || rateEvidence(short) === BEST_EVIDENCE) return undefined;
  const result = await diagnose(original, inspector);
  return rateEvidence(result) > rateEvidence(short) ? result : undefined;
}

export function describeCounterexampleSize({ counterexample, isComplete, isInterrupted }: CounterexampleSearch): Shown {
  const { reply, messages, list } = counterexample!;
  const isLasting = situationOf(list) !== undefined;
  const size = line`${counted(reply.runSize!.servers, "server")} and ${isLasting ? "one lasting fault" : counted(messages, "message")}`;
  // A final "check" step ends the faults, and then requires the cluster to make progress.
  const until = list.steps.at(-1)?.kind === "check" && !isLasting ? " before the faults end" : "";
  const why = isInterrupted ? "The search was interrupted" : "The budget ran out";
  return line`This counterexample has ${size}${until}.${isComplete ? "" : line` ${why}, so there may be a shorter one.`}`;
}
