/** Formats a run's narrative (its numbered account in sentences) for the terminal. */
import { aligned, HANGING, line, shownLine, type Shown } from "../../base/text/shown";
import { fitToWidth, wrapHanging } from "../terminal/wrap";
import { secondsOf } from "../../engine/trace/event";
import { STEP_NAMES } from "../cluster-view/captions";
import type { StoryRow, StoryStep } from "./step";
import type { Story } from "./story";

/** Returns the numbered lines and the legend. Each may have several rows. */
export function storyLines({ lines, legend }: Story, width: number): Shown[] {
  const numbered = lines.map(({ text }, i) => line`${aligned(i + 1, 4)}. ${shownLine(text)}`);
  return [
    ...numbered.map((text) => wrapHanging(text, width, HANGING)),
    ...(legend === "" ? [] : [fitToWidth(line`  ${shownLine(legend)}`, width)]),
  ];
}

/**
 * Returns the numbered steps of a failure with their times, and the faults between them in parentheses.
 *
 * @param skipped the number of first steps to leave out
 */
export function stepLines(steps: readonly StoryStep[], width: number, skipped = 0): Shown[] {
  const timeWidth = secondsOf(steps.at(-1)!.atUs).length;
  const row = (number: string, { atUs }: StoryRow, text: string): Shown => {
    const margin = line`${aligned(shownLine(number), 6)} ${aligned(secondsOf(atUs), timeWidth)}  `;
    return wrapHanging(line`${margin}${shownLine(text)}`, width, margin.length);
  };
  return steps
    .slice(skipped)
    .flatMap((step, i) => [
      ...(step.faults === undefined
        ? []
        : [row("", step.faults, `(${step.faults.isSpread ? "Meanwhile: " : ""}${step.faults.text})`)]),
      row(`${skipped + i + 1}.`, step, step.kind === "event" ? step.text : `${STEP_NAMES[step.kind]}: ${step.text}`),
    ]);
}
