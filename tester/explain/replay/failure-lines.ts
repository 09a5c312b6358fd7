/** Finds the student's source lines that ran when a failed run broke a rule. */
import type { InspectedResult } from "../locate/find-code";
import { traceOf } from "../parsed-trace";
import { RunLines, type RanEvent } from "./lines-that-ran";

/**
 * Returns the lines that ran, by turn, most relevant first. Empty if the cause is uncertain or the run wasn't
 * inspected.
 */
export function findLinesOfFailure({ runReport, trace, states, code }: InspectedResult): RanEvent[] {
  if (runReport?.failure?.origin?.isCertain !== true || !trace || !states || !code) return [];
  const { events } = traceOf(runReport.run, trace);
  const run = new RunLines(events, states, code);
  const [broken] = runReport.diagnosis!.broken;
  const numbers = broken.ranAt ?? [broken.n];
  return numbers.flatMap((n, i): RanEvent[] => {
    const turn = run.turnAt(n);
    if (turn === undefined || numbers.slice(0, i).some((earlier) => run.turnAt(earlier) === turn)) return [];
    const { server } = turn;
    const { atUs } = events[n];
    const lines = run.linesOf(turn);
    return lines.length === 0 ? [] : [{ n, atUs, server, lines }];
  });
}
