/** Prints and saves the counterexample that `raftlab shrink` has found. */
import { counted } from "../../../base/text/counted";
import { line, paragraph, shownLine, type Shown } from "../../../base/text/shown";
import type { Program } from "../../../engine/runtime/program";
import { withRunReport, type ExplainedResult } from "../../../explain/explain";
import { replayLine } from "../../../report/failure";
import { fixedCommand, ownTestCommand } from "../../../report/run-commands";
import { BEST_EVIDENCE, counterexampleLines, evidenceIn } from "../../../report/narrative/counterexample";
import type { RunReply } from "../../../run/child/child-messages";
import { isHarmless } from "../../../run/outcome";
import type { Inspector } from "../../../run/suite/inspector";
import { resultOfFailure } from "../../../run/suite/kept-runs";
import { writeTimeline } from "../../failure-files";
import { keepFailure } from "../../kept-failure";
import { keepRun } from "../../student-suite/kept-tokens";
import { failureFiles } from "../../output";
import { paintOfOutput, say, sayWrapped, widthOfOutput } from "../../say";
import type { Searched } from "./find-counterexample";
import { keepLastShown } from "./last-shown";

export interface Diagnosed {
  result: ExplainedResult;
  /** The original run, if it shows the cause better. */
  original: ExplainedResult | undefined;
  page: string | undefined;
}

export async function keepCounterexample(
  searched: Searched,
  impl: string,
  program: Program,
  inspector: Inspector,
): Promise<Diagnosed> {
  const { reply } = searched.counterexample!;
  const { token } = reply.outcome;
  const smaller = { token };
  // Save it first, because a second Ctrl-C may end the command during the diagnosis.
  keepFailure(impl, { verdict: "fail", shown: searched.original.outcome, smaller }, program);
  // A counterexample fails on any violation. So if the original run only gave a warning, later commands must use that
  // run and not the counterexample.
  const isWarning = isHarmless(searched.original.outcome);
  if (!isWarning) keepRun(impl, token);
  keepLastShown({ token: isWarning ? searched.original.outcome.token : token, impl });
  const result = await diagnose(reply, inspector);
  const original = await originalIfBetter(searched, result, inspector);
  return { result, original, page: writeTimeline(result, impl, failureFiles()) };
}

export function showCounterexample(searched: Searched, { result, original, page }: Diagnosed, impl: string): void {
  const { token } = result.shown!;
  sayWrapped(line`\n${headingOf(searched)}`);
  say(
    paragraph([
      ...counterexampleLines(result, original, { impl, paint: paintOfOutput(), width: widthOfOutput() }),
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
  { original, isInterrupted }: Searched,
  short: ExplainedResult,
  inspector: Inspector,
): Promise<ExplainedResult | undefined> {
  if (isInterrupted || evidenceIn(short) === BEST_EVIDENCE) return undefined;
  const result = await diagnose(original, inspector);
  return evidenceIn(result) > evidenceIn(short) ? result : undefined;
}

export function headingOf({ counterexample, isComplete, isInterrupted }: Searched): Shown {
  const { reply, messages, list } = counterexample!;
  const size = line`${counted(reply.runSize!.servers, "server")} and ${counted(messages, "message")}`;
  const until = list.steps.at(-1)?.kind === "check" ? " before the faults end" : "";
  const why = isInterrupted ? "The search was interrupted" : "The budget ran out";
  return line`This counterexample has ${size}${until}.${isComplete ? "" : line` ${why}, so there may be a shorter one.`}`;
}
