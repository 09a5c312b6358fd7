/** Formats a run's narrative (its numbered account in sentences) for the terminal. */
import { alignRight, HANGING, line, shownLine, type Shown } from "../../base/text/shown";
import { fitToWidth, wrapHanging } from "../terminal/wrap";
import { formatSeconds } from "../../engine/trace/event";
import { STEP_HEADINGS } from "../cluster-view/captions";
import type { NarrativeRow, NarrativeStep } from "./step";
import type { Narrative } from "./narrative";

/** Returns the numbered lines and the legend. Each may have several rows. */
export function renderNarrativeLines({ lines, legend }: Narrative, width: number): Shown[] {
  const numbered = lines.map(({ text }, i) => line`${alignRight(i + 1, 4)}. ${shownLine(text)}`);
  return [
    ...numbered.map((text) => wrapHanging(text, width, HANGING)),
    ...(legend === "" ? [] : [fitToWidth(line`  ${shownLine(legend)}`, width)]),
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
