/**
 * Draws the marks that span a whole row of the full timeline: a banner for each action of the tester, and a symbol for
 * each step of the failure's narrative. A row is a turn, one node's handling of one event.
 */
import { ALL } from "../../../engine/trace/turns";
import type { FreeSpace } from "../../cluster-view/free-space";
import { isBad } from "../timeline-data";
import { colours, drawLabelBox, fitText, FONT, line, pen, sample, setStroke, widthOf, write } from "./canvas";
import { GUTTER_PX, ROWS_MAX, type View } from "./view";

export const STEP_SYMBOLS = { violation: "✕", cause: "▲", suspect: "▲", mistake: "▲", event: "◆" } as const;

/** Draws each of the tester's events as a line across all lanes, with its text. A fault is bold. */
export function drawBanners(view: View, space: FreeSpace): void {
  const { turns, events, describer } = view.run;
  const testersTurns = sample(view.shownInView(), ROWS_MAX).filter((turn) => turns[turn].node === ALL);
  for (const turn of testersTurns) {
    const event = events[turns[turn].first];
    const isFault = event.kind === "fault";
    const y = view.y(turn);
    pen.font = `${isFault ? "bold" : "italic"} ${FONT}`;
    const text = fitText(describer.label(event) ?? event.kind, view.widthPx - GUTTER_PX - 40);
    const box = space.claim({ x: GUTTER_PX + 4, y: y - 6, width: widthOf(text) + 12, height: 12 });
    if (box === undefined) continue;
    setStroke(colours.faint, isFault ? 2 : 1);
    line(GUTTER_PX - 8, y, view.widthPx, y);
    drawLabelBox(text, box, colours.ink);
  }
}

/** Draws each step's symbol at the left edge. */
export function drawStepSigns(view: View): void {
  const { steps, turnOf } = view.run;
  pen.font = "13px system-ui, sans-serif";
  for (const step of steps)
    write(isBad(step) ? colours.bad : colours.ink, STEP_SYMBOLS[step.kind], 8, view.y(turnOf[step.place]));
}

/** Outlines the rows of the cause and the violation. */
export function drawStepBoxes(view: View): void {
  const { steps, turnOf } = view.run;
  const height = Math.max(8, Math.min(30, view.rowPx));
  setStroke(colours.bad, 1.5);
  for (const { place } of steps.filter(isBad))
    pen.strokeRect(GUTTER_PX - 5, view.y(turnOf[place]) - height / 2, view.widthPx - GUTTER_PX + 4, height);
}
