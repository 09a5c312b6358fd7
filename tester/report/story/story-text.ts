/** Formats a story for the terminal. */
import { aligned, HANGING, line, shownLine, type Shown } from "../../base/text/shown";
import { fitToWidth, wrapHanging } from "../terminal/wrap";
import type { Story } from "./story";

/** Returns the numbered lines and the legend. Each may have several rows. */
export function storyLines({ lines, legend }: Story, width: number): Shown[] {
  const numbered = lines.map(({ text }, i) => line`${aligned(i + 1, 4)}. ${shownLine(text)}`);
  return [
    ...numbered.map((text) => wrapHanging(text, width, HANGING)),
    ...(legend === "" ? [] : [fitToWidth(line`  ${shownLine(legend)}`, width)]),
  ];
}
