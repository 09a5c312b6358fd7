/**
 * Reports whether the tests reached their goals. A mark counts how
 * often a goal, or a stage on the way to one, was reached. Formats the summary of missed goals, and the full table of
 * `raftlab test --marks`.
 */
import { alignRight, line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { counted } from "../../base/text/counted";
import { sumMarks, type Mark } from "../../engine/cluster/marks";
import { findUnreachedGoals } from "../../run/order/schedule";
import type { RunOutcome } from "../../run/outcome";
import type { ScenarioResult } from "../../run/result";
import { wrapHanging } from "./wrap";
import type { Paint } from "./paint";

const COUNTS_WIDTH = 14;

/** The summary names this many missed goals, and counts the rest. */
const MISSED_MAX = 3;

/** Lists the goals that passing tests never reached. */
export function notExercisedLines(
  results: readonly Pick<ScenarioResult, "lab" | "scenario" | "verdict" | "runs">[],
  width: number,
): Shown[] {
  const missed = results
    .filter(({ verdict }) => verdict === "pass")
    .flatMap(({ lab, scenario, runs }) =>
      findUnreachedGoals(runs).map((goal) => shownLine(`${lab}/${scenario}: ${goal}`)),
    );
  if (missed.length === 0) return [];
  return [
    line`Not exercised (the tests missed these goals, which costs no points):`,
    ...missed.slice(0, MISSED_MAX).map((each) => wrapHanging(line`  ${each}`, width, 4)),
    ...(missed.length > MISSED_MAX ? [line`  and ${missed.length - MISSED_MAX} more; --marks lists them`] : []),
  ];
}

function collectMarks({ goals = [], auditGoals = [], marks = [] }: RunOutcome): { marks: Mark[] } {
  // An audit has too many goals to list those that it reached.
  const listed = [...goals, ...auditGoals.filter(({ isReached }) => !isReached)].map(({ name, isReached, error }) => ({
    name: `goal: ${name}${error === undefined ? "" : ` (it threw ${error})`}`,
    reached: Number(isReached),
    missed: Number(!isReached),
  }));
  return { marks: [...listed, ...marks] };
}

function markLine({ name, reached, missed }: Mark, paint: Paint, width: number): Shown {
  const counts = alignRight(
    reached === 0 ? line`never in ${missed}` : line`${reached} of ${reached + missed}`,
    COUNTS_WIDTH,
  );
  const text = wrapHanging(line`${counts}  ${shownLine(name)}`, width, COUNTS_WIDTH + 2);
  return reached === 0 ? paint.doubt(text) : text;
}

export function renderMarksTable(
  results: readonly Pick<ScenarioResult, "lab" | "scenario" | "runs">[],
  paint: Paint,
  width: number,
): Shown {
  const tests = results.flatMap(({ lab, scenario, runs }) => {
    const marks = sumMarks(runs.map(collectMarks)).map((mark) => markLine(mark, paint, width));
    return marks.length === 0
      ? []
      : [line`${shownLine(`${lab}/${scenario}`)}, ${counted(runs.length, "run")}`, ...marks];
  });
  if (tests.length === 0) return line`These tests recorded no marks.`;
  return paragraph([
    paint.strong(line`How often each goal and each step was reached (a miss costs no points):`),
    ...tests,
  ]);
}
