/**
 * Reports why `raftlab rehearse` stopped before all its trials had passed: a failure, an interruption, or a run without
 * a verdict.
 */
import { ignoreMachineErrors } from "../../../base/machine-error";
import { line, paragraph, type Shown } from "../../../base/text/shown";
import { labPart } from "../../../course/registry";
import { withRunReport, type ExplainedResult } from "../../../explain/explain";
import { renderBriefFailure } from "../../../report/brief-failure";
import { buildCodeContext } from "../../../report/code-context";
import { pageLine } from "../../../report/failure-sections";
import { describeHarm } from "../../../report/harm-note";
import { renderWarnings } from "../../../report/problems";
import { fixedCommand, hintCommand } from "../../../report/run-commands";
import { failureName } from "../../../report/terminal/failure-name";
import { FAILURE_ROWS, countRows } from "../../../report/terminal/rows";
import { briefReplayLine } from "../../../report/terminal/summary";
import { fitToWidth } from "../../../report/terminal/wrap";
import { Typecheck } from "../../../run/gate/typecheck";
import { SHRINK_BUDGET_S } from "../../../run/limits";
import type { Problem, ScenarioResult, SuiteResult } from "../../../run/result";
import { defaultConfinement } from "../../../run/sandbox/sandbox";
import { chooseRun } from "../../choose";
import { saveLongToken, writeTimeline } from "../../failure-files";
import { failuresFolder, saveFailure } from "../../saved-failure";
import { savePerformance } from "../../saved-performance";
import { hashCompiledProgram } from "../../../run/gate/compiled-hash";
import { saveRun } from "../../student-suite/saved-runs";
import { failureFiles, offersHint, printRuns } from "../../output";
import { rerunInChild } from "../../rerun";
import { paintOfOutput, rowsLeft, say, takeStderrLines, widthOfOutput } from "../../say";
import { saveLastShown } from "../failure/last-shown";
import { searchAndSave } from "../failure/shrink";
import type { TrialSetup } from "./trial";

/** The rows of the rehearsal's opening line, and of make's error line. */
const OTHER_ROWS = 2;

/** @param trial the name of the trial that didn't pass */
export async function showStop(trial: Shown, suite: SuiteResult, setup: TrialSetup): Promise<void> {
  const failure = suite.scenarios.find(({ verdict }) => verdict === "fail");
  if (failure !== undefined) return showFailure(trial, failure, setup);
  if (suite.isInterrupted) return say(line`${trial} was interrupted. Rehearse again to resume.`);
  say(line`${trial} couldn't finish.\n`);
  printRuns({ ...suite, scenarios: suite.scenarios.filter(({ verdict }) => verdict !== "pass") });
}

/**
 * Saves the failure for later commands, searches for a counterexample (a shorter run that fails in the same way), and
 * prints a report that fits on one screen. `failure.shown` is the run that failed.
 */
async function showFailure(trial: Shown, failure: ScenarioResult, setup: TrialSetup): Promise<void> {
  const { impl, program, signal } = setup;
  const { token } = failure.shown!;
  saveFailure(impl, failure, program);
  saveRun(impl, token);
  saveLastShown({ token, impl });
  savePerformance({ impl, scenarios: [failure], compiled: new Map([[failure.lab, hashCompiledProgram(program)]]) });
  ignoreMachineErrors(() => saveLongToken(token, failuresFolder()));
  const width = widthOfOutput();
  const heading = fitToWidth(line`${trial} FAILED: ${failureName(failure.title, failure.shown!)}`, width);
  say(paintOfOutput().bad(heading));
  if (signal.aborted) return say(briefReplayLine(token, impl, width));
  const { result, ending: closingLines } = await explainFailure(failure, setup);
  // A violation that is harmless once costs points if several extra runs (runs with added faults) repeat it. The
  // explained run was replayed on its own and doesn't know of the others, so add that note from the original failure.
  if (failure.shown!.harm === "repeated" && result.shown!.harm !== "repeated")
    closingLines.unshift(describeHarm(failure.shown!)!);
  const problems = signal.aborted ? [] : await typeWarnings(failure.lab, setup);
  const warnings = problems.map((each) => renderWarnings([each], impl, width));
  const offers = offersHint(result) ? [line`Hint: ${hintCommand()}`] : [];
  const page = pageLine(writeTimeline({ ...result, warnings: problems }, impl, failureFiles()), result);
  const options = {
    impl,
    width,
    warnings,
    offers,
    page,
    paint: paintOfOutput(),
    codeContext: buildCodeContext(result),
  };
  const rows = Math.min(
    rowsLeft(),
    FAILURE_ROWS - OTHER_ROWS - countRows([heading, ...closingLines, ...takeStderrLines()], width),
  );
  say(paragraph([...renderBriefFailure(result.runReport!, options, rows), ...closingLines]));
}

function typeWarnings(lab: string, { impl, program: { protocol } }: TrialSetup): Promise<Problem[]> {
  return new Typecheck(impl, labPart(lab).role, defaultConfinement().sandbox, { protocol }).warnings();
}

/** Returns the run that shows the cause best, and the last lines, which name the counterexample if there is one. */
async function explainFailure(
  failure: ScenarioResult,
  { impl, program, signal }: TrialSetup,
): Promise<{ result: ExplainedResult; ending: Shown[] }> {
  const width = widthOfOutput();
  const { token } = failure.shown!;
  const chosen = chooseRun(token);
  const { diagnosed } = await searchAndSave(chosen.run, { impl, program, seconds: SHRINK_BUDGET_S, signal });
  if (diagnosed === undefined) {
    const replayed = signal.aborted ? undefined : (await rerunInChild(chosen, impl, "failed")).scenarios.at(0);
    const result = withRunReport(replayed?.verdict === "fail" ? replayed : failure);
    return { result, ending: [briefReplayLine(token, impl, width)] };
  }
  const { result, original } = diagnosed;
  const note =
    original === undefined
      ? line`The cause above is from a counterexample. After an edit, try: ${fixedCommand()}`
      : line`The replay shows a shorter counterexample. After an edit, try: ${fixedCommand()}`;
  return { result: original ?? result, ending: [note, briefReplayLine(result.shown!.token, impl, width)] };
}
