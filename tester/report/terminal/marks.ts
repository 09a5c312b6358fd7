/** Formats the table of `raftlab test --marks`, which shows how often each step of a test reached its goal. */
import { counted } from "../../base/text/counted";
import { aligned, line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { marksOfRuns, type Mark } from "../../engine/cluster/marks";
import type { ScenarioResult } from "../../run/result";
import { hung } from "./fitted";
import type { Paint } from "./paint";

const COUNTS_WIDTH = 14;

function markLine({ name, reached, missed }: Mark, paint: Paint, width: number): Shown {
  const counts = aligned(
    reached === 0 ? line`never in ${missed}` : line`${reached} of ${reached + missed}`,
    COUNTS_WIDTH,
  );
  const text = hung(line`${counts}  ${shownLine(name)}`, width, COUNTS_WIDTH + 2);
  return reached === 0 ? paint.doubt(text) : text;
}

export function marksText(
  results: readonly Pick<ScenarioResult, "lab" | "scenario" | "runs">[],
  paint: Paint,
  width: number,
): Shown {
  const tests = results.flatMap(({ lab, scenario, runs }) => {
    const marks = marksOfRuns(runs).map((mark) => markLine(mark, paint, width));
    return marks.length === 0
      ? []
      : [line`${shownLine(`${lab}/${scenario}`)}, ${counted(runs.length, "run")}`, ...marks];
  });
  if (tests.length === 0) return line`These tests recorded no marks.`;
  return paragraph([paint.strong(line`How often each test step reached its goal (a miss costs no points):`), ...tests]);
}
