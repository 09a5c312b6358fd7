/** Prints and saves the counterexample that `raftlab shrink` has found. */
import { counted } from "../../../base/text/counted";
import { line, paragraph, shownLine, type Shown } from "../../../base/text/shown";
import type { Program } from "../../../engine/realm/program";
import { withRunReport, type ExplainedResult } from "../../../explain/explain";
import { replayLine } from "../../../report/failure";
import { ownTestCommand } from "../../../report/run-commands";
import { BEST_EVIDENCE, counterexampleLines, evidenceIn } from "../../../report/story/counterexample";
import { chooseRun } from "../../choose";
import { writeTimeline } from "../../failure-files";
import { keepFailure } from "../../kept-failure";
import { failureFiles, printRuns } from "../../output";
import { runAgain } from "../../rerun";
import { paintOfOutput, say, sayWrapped, widthOfOutput } from "../../say";
import type { Searched } from "./find-counterexample";
import { keepLastShown } from "./last-shown";

export async function showCounterexample(searched: Searched, impl: string, program: Program): Promise<void> {
  const { reply, messages } = searched.counterexample!;
  const { token } = reply.outcome;
  const suite = await runAgain(chooseRun(token), impl, "failed");
  // The code may have been edited during the search.
  if (suite.scenarios[0]?.verdict !== "fail") return printRuns(suite);
  const result = withRunReport(suite.scenarios[0]);
  const original = await originalIfBetter(searched, result, impl);
  const smaller = { token, size: counted(messages, "message") };
  keepFailure({ verdict: "fail", shown: searched.original.outcome, smaller }, program);
  keepLastShown({ token, impl });
  const page = writeTimeline(result, impl, failureFiles());
  sayWrapped(line`\n${headingOf(searched)}`);
  say(
    paragraph([
      ...counterexampleLines(result, original, { impl, paint: paintOfOutput(), width: widthOfOutput() }),
      line``,
      ...(page === undefined ? [] : [line`  Diagram:   ${shownLine(page)}`]),
      replayLine(token, impl),
      line`  As a test: ${ownTestCommand(token, impl)}`,
      line`  Once you have edited your code: npx raftlab fixed`,
    ]),
  );
}

/** Returns the original run if its diagnosis says more. A short run may be too short to prove a mistake. */
async function originalIfBetter(
  { original, isInterrupted }: Searched,
  short: ExplainedResult,
  impl: string,
): Promise<ExplainedResult | undefined> {
  if (isInterrupted || evidenceIn(short) === BEST_EVIDENCE) return undefined;
  const { scenarios } = await runAgain(chooseRun(original.outcome.token), impl, "failed");
  return scenarios.map(withRunReport).find((result) => evidenceIn(result) > evidenceIn(short));
}

function headingOf({ counterexample, isComplete, isInterrupted }: Searched): Shown {
  const { reply, messages, list } = counterexample!;
  const size = line`${counted(reply.runSize!.servers, "server")} and ${counted(messages, "message")}`;
  const until = list.steps.at(-1)?.kind === "check" ? " before the faults end" : "";
  const why = isInterrupted ? "The search was interrupted" : "The budget ran out";
  return line`This counterexample has ${size}${until}.${isComplete ? "" : line` ${why}, so there may be a shorter one.`}`;
}
