/** Formats what a student's own scenario has printed. */
import { withoutColors } from "../../base/text/colors";
import { line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { shortToken } from "../run-commands";
import type { Paint } from "./paint";

/** The rows aren't wrapped or cut, so that they can be copied into a spreadsheet or a plot. */
export function renderScenarioOutput(token: string, printed: readonly string[], paint: Paint): Shown {
  const rows = printed.flatMap((text) => withoutColors(text).split("\n")).map((row) => line`  ${shownLine(row)}`);
  return paragraph([paint.faint(line`${shortToken(token)} printed:`), ...rows]);
}
