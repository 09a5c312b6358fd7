/**
 * Collects the values that each source line read in each event, for the timeline page's "All code" tab. The values come
 * from probes (instrumentation in a replay), and a budget keeps the page small and quick to write.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { LoggedTurn } from "../../explain/replay/logged-turns";
import type { RunLines } from "../../explain/replay/lines-that-ran";
import type { RecordedHit } from "../../explain/replay/probed";
import type { SourceLine } from "../../explain/replay/ran-line";
import { formatValues } from "../html-frame";
import { NOT_RECORDED, TURN_LOST, VALUES_LEFT_OUT, type Listings } from "./timeline-data";

/** The budget, in characters of probe reports. A turn that reports the same as another costs nothing. */
const REPORTS_MAX = 250_000;

/**
 * Returns a key that is equal for turns that show the same values. `ran` encodes the lines that a turn ran, and
 * `probed` has its probes' reports, one per line.
 *
 * Waits and calls show no values, so their reports are removed. A reading of the clock (13 digits) is shown relative to
 * the turn's time, so a turn that has one gets a unique key.
 */
function keyOf({ ran, probed, frames, n }: LoggedTurn): string {
  return `${ran} ${frames.join()} ${/ \d{13}/.test(probed) ? n : ""}\n${probed.replace(/^\d+ (\+\d.*)?\n/gm, "")}`;
}

/**
 * Says why a line that ran can't show the values of an execution, or returns undefined if it can.
 *
 * @param position that of a hit in the pass that is shown. The default is the turn's last pass.
 */
export function explainMissingValues(
  run: RunLines,
  turn: LoggedTurn,
  line: SourceLine,
  execution: readonly RecordedHit[] | undefined,
  position?: number,
): string | undefined {
  const { lost } = run.gapsOf(turn);
  if (lost.length > 0 && lost.some(run.statementAt(line))) return `values ${NOT_RECORDED.toLowerCase()}`;
  const hasValues = execution?.some(({ probe }) => probe.kind === "read");
  return hasValues && run.isInOtherPass(execution!, position) ? "ran in another pass" : undefined;
}

function describeValues(run: RunLines, turn: LoggedTurn, line: SourceLine): string {
  const execution = run.lastExecution(turn, line);
  return explainMissingValues(run, turn, line, execution) ?? formatValues(run.valuesOf(turn, line, execution ?? []));
}

/**
 * Returns the values for each of the events. If they exceed the budget, those closest to an anchor get theirs.
 *
 * @param anchors the numbers of the events that a reader looks at first
 */
export function collectLineValues(
  run: RunLines,
  events: readonly { n: number }[],
  anchors: readonly number[],
): Pick<Listings, "values" | "valuesOfEvents"> {
  // Index 0 is the empty list, for events without values.
  const values: string[][] = [[]];
  const indexByKey = new Map<string, number>();
  let spent = 0;
  const valuesIndexOf = (turn: LoggedTurn | undefined): number => {
    if (turn?.isLost) return TURN_LOST;
    if (turn === undefined || turn.probed === "") return 0;
    const key = keyOf(turn);
    if (indexByKey.has(key) || spent > REPORTS_MAX) return indexByKey.get(key) ?? VALUES_LEFT_OUT;
    spent += key.length;
    const texts = run
      .linesOf(turn)
      .map((each) => (each.part === "continuation" ? "" : describeValues(run, turn, each)));
    indexByKey.set(key, values.push(texts) - 1);
    return values.length - 1;
  };
  const distances = events.map(({ n }) => Math.min(events.length, ...anchors.map((anchor) => Math.abs(n - anchor))));
  const valuesOfEvents = Array<number>(events.length).fill(0);
  const indexByTurn = new Map<LoggedTurn | undefined, number>();
  for (const place of [...events.keys()].sort((a, b) => distances[a] - distances[b])) {
    const turn = run.turnAt(events[place].n);
    valuesOfEvents[place] = getOrInsert(indexByTurn, turn, () => valuesIndexOf(turn));
  }
  return { values, valuesOfEvents };
}
