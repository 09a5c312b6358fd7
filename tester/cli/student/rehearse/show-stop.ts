/** Shows why a rehearsal has stopped. */
import { line, type Shown } from "../../../base/text/shown";
import { replayLine } from "../../../report/failure";
import { shortToken } from "../../../report/run-commands";
import { SHRINK_BUDGET_S } from "../../../run/limits";
import type { ScenarioResult, SuiteResult } from "../../../run/result";
import { chooseRun } from "../../choose";
import { keepFailure } from "../../kept-failure";
import { keepRun } from "../../order/kept-tokens";
import { printRuns } from "../../output";
import { say, sayWrapped } from "../../say";
import { whyNoCounterexample } from "../failure/find-counterexample";
import { keepLastShown } from "../failure/last-shown";
import { showFound } from "../failure/show-found";
import { searchAndShow } from "../failure/shrink";
import type { TrialSetup } from "./trial";

/** @param trial the name of the trial that didn't pass */
export async function showStop(trial: Shown, suite: SuiteResult, setup: TrialSetup): Promise<void> {
  const failure = suite.scenarios.find(({ verdict }) => verdict === "fail");
  if (failure !== undefined) return showFailure(trial, failure, setup);
  if (suite.isInterrupted) return say(line`${trial} was interrupted. Run the same command to resume.`);
  say(line`${trial} couldn't finish.\n`);
  printRuns({ ...suite, scenarios: suite.scenarios.filter(({ verdict }) => verdict !== "pass") });
}

async function showFailure(trial: Shown, failure: ScenarioResult, setup: TrialSetup): Promise<void> {
  const { impl, program, signal } = setup;
  const { token } = failure.shown!;
  keepFailure(failure, program);
  keepRun(impl, token);
  keepLastShown({ token, impl });
  sayWrapped(line`${trial} FAILED: ${shortToken(token)}`);
  if (signal.aborted) return say(replayLine(token, impl));
  const searched = await searchAndShow(chooseRun(token).run, { impl, program, seconds: SHRINK_BUDGET_S, signal });
  if (searched.counterexample !== undefined) return;
  sayWrapped(line`${whyNoCounterexample(searched)}\n`);
  if (searched.isInterrupted) say(replayLine(token, impl));
  else await showFound(token, impl);
}
