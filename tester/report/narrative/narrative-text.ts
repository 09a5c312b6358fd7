/** Formats a run's narrative (its numbered account in sentences) for the terminal. */
import { alignRight, HANGING, line, shownLine, type Shown } from "../../base/text/shown";
import { fitToWidth, wrapHanging } from "../terminal/wrap";
import { formatSeconds } from "../../engine/trace/event";
import { STEP_HEADINGS } from "../cluster-view/captions";
import type { NarrativeRow, NarrativeStep } from "./step";
import type { RunNarrative } from "./run-narrative";

/** Returns a story's lines. Each may have several rows. A whole counterexample needs no times, but has a legend. */
export function renderNarrativeLines({ steps, legend }: RunNarrative, width: number): Shown[] {
  if (legend === undefined) return steps.length === 0 ? [] : renderStepLines(steps, width);
  const numbered = steps.map(({ text }, i) => line`${alignRight(i + 1, 4)}. ${shownLine(text)}`);
  return [
    ...numbered.map((text) => wrapHanging(text, width, HANGING)),
    fitToWidth(line`  ${shownLine(legend)}`, width),
  ];
}

/**
 * Returns the numbered steps of a failure with their times, and the faults between them in parentheses.
 *
 * @param skipped the number of first steps to leave out.
 */
export function renderStepLines(steps: readonly NarrativeStep[], width: number, skipped = 0): Shown[] {
  const timeWidth = formatSeconds(steps.at(-1)!.atUs).length;
  const row = (number: string, { atUs }: NarrativeRow, text: string): Shown => {
    const margin = line`${alignRight(shownLine(number), 6)} ${alignRight(formatSeconds(atUs), timeWidth)}  `;
    return wrapHanging(line`${margin}${shownLine(text)}`, width, margin.length);
  };
  return steps
    .slice(skipped)
    .flatMap((step, i) => [
      ...(step.faults === undefined
        ? []
        : [row("", step.faults, `(${step.faults.isSpread ? "Meanwhile: " : ""}${step.faults.text})`)]),
      row(`${skipped + i + 1}.`, step, step.kind === "event" ? step.text : `${STEP_HEADINGS[step.kind]}: ${step.text}`),
    ]);
}
