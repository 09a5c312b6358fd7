/** What the keys of `make watch` do with the failure on the screen. */
import { openInBrowser } from "../../../base/platform/open-in-browser";
import { line, paragraph, shownLine, type Shown } from "../../../base/text/shown";
import type { ExplainedResult } from "../../../explain/explain";
import { buildCodeContext } from "../../../report/code-context";
import { renderFailureWithoutCommands } from "../../../report/failure";
import { indentLines } from "../../../report/failure-sections";
import { describeTest } from "../../../report/test-note";
import { SHRINK_BUDGET_S } from "../../../run/limits";
import { timelinePath } from "../../failure-files";
import { failuresFolder } from "../../saved-failure";
import { canShrink, offersHint } from "../../output";
import { paintOfOutput, sayWrapped, widthOfOutput } from "../../say";
import { computeHints } from "../failure/hints";
import { takeHint } from "../failure/taken-hints";
import { searchAndSave } from "../failure/shrink";
import { describeCounterexampleSize } from "../failure/show-counterexample";
import { whyNoCounterexample } from "../failure/find-counterexample";
import { chooseRepeatableRun } from "../../choose";
import { compileOrReport } from "../../compiled-program";
import { renderCounterexample } from "../../../report/narrative/counterexample";
import { fitToWidth } from "../../../report/terminal/wrap";
import { serveTimeline } from "./timeline-server";
import { isStepListRun } from "../../../report/narrative/whole-run";

/** A key that has more to say than fits on the screen returns its text, which is then shown page by page. */
export interface Action {
  key: Shown;
  label: Shown;
  run(signal: AbortSignal): Promise<Shown | void> | Shown | void;
}

/**
 * Returns a function that gives the next hint on each call. It starts at the first hint, because after the code
 * changes, the same run may fail for a different reason.
 */
function createHintCycler(failure: ExplainedResult): () => Shown {
  let presses = 0;
  return () => {
    const { rule, hints } = computeHints(failure)!;
    const number = (presses++ % hints.length) + 1;
    // A hint that was counted before isn't counted again.
    takeHint(failure.shown!.token, rule, number);
    const closing = number < hints.length ? line`Press h again for the next hint.` : line`That was the last hint.`;
    const text = paragraph([line`Hint ${number} of ${hints.length}:`, ...hints[number - 1], closing]);
    return fitToWidth(text, widthOfOutput());
  };
}

/** The suite has already replayed the run, to find its code frame. */
function renderReplay(failure: ExplainedResult, impl: string): Shown {
  const width = widthOfOutput();
  const options = { impl, paint: paintOfOutput(), width, codeContext: buildCodeContext(failure) };
  const note = indentLines([describeTest(failure.shown!)]).map((text) => fitToWidth(text, width));
  return paragraph([...note, renderFailureWithoutCommands(failure.runReport!, options)]);
}

async function shrinkAndRender(token: string, impl: string, signal: AbortSignal): Promise<Shown | undefined> {
  const { run } = chooseRepeatableRun(token);
  const program = await compileOrReport(run.lab, impl, run.protocol);
  if (program === undefined) return undefined;
  sayWrapped(line`Searching for a short run that fails in the same way. Ctrl-C ends the search.`);
  const { searched, diagnosed } = await searchAndSave(run, { impl, program, seconds: SHRINK_BUDGET_S, signal });
  const width = widthOfOutput();
  if (diagnosed === undefined) return fitToWidth(whyNoCounterexample(searched), width);
  const narrative = renderCounterexample(diagnosed.result, diagnosed.original, { impl, paint: paintOfOutput(), width });
  return paragraph([fitToWidth(describeCounterexampleSize(searched), width), ...narrative]);
}

async function showTimeline(path: string): Promise<Shown> {
  const address = await serveTimeline(path);
  openInBrowser(address);
  return line`If no browser opens the timeline, use this address or this file:\n${shownLine(address)}\n${shownLine(path)}`;
}

/** Returns only the actions that have something to show. */
export function actionsFor(failure: ExplainedResult, impl: string): Action[] {
  if (failure.verdict !== "fail") return [];
  const run = failure.shown!;
  const page = timelinePath(failure, impl, failuresFolder());
  const shrink: Action["run"] = (signal) => shrinkAndRender(run.token, impl, signal);
  return [
    ...(offersHint(failure) ? [{ key: line`h`, label: line`hint`, run: createHintCycler(failure) }] : []),
    { key: line`r`, label: line`replay`, run: () => renderReplay(failure, impl) },
    ...(!isStepListRun(run) && canShrink(failure) ? [{ key: line`s`, label: line`shrink`, run: shrink }] : []),
    ...(page === undefined ? [] : [{ key: line`t`, label: line`timeline`, run: () => showTimeline(page) }]),
  ];
}
