/** How the grader reports to its caller. Nothing in grade/ prints directly. */
import { type Shown, line, shownLine } from "../base/text/shown";
import { noProgress, type Progress } from "../report/terminal/progress";
import type { Unit } from "./result";

export interface Listener {
  /** Reports an outcome, such as the number of grades, a missing grade, or the path of an output file. */
  result(sentence: Shown): void;
  /** Reports a minor detail, such as what was read, ignored or replaced. */
  note(sentence: Shown): void;
  /** Called when a long step starts. The step reports its progress to the returned object. */
  progress(what: "lab parts" | "previews" | "timelines"): Progress;
  /** Called when a lab part has been graded. `done` includes the parts that were already in the journal. */
  graded(unit: Unit, done: number, total: number): void;
}

export const noListener: Listener = {
  result: () => undefined,
  note: () => undefined,
  progress: () => noProgress,
  graded: () => undefined,
};

export function tellSummary(heading: Shown, summary: readonly string[], listener: Listener): void {
  listener.note(heading);
  for (const sentence of summary) listener.note(line`  ${shownLine(sentence)}`);
}

/** A course with defaults before 0.6 keeps its numbers, even where two routes differ. Each such place says so. */
export function noteOlderDefaults(difference: string, listener: Listener): void {
  listener.note(line`${shownLine(difference)} With defaults = "0.6" in raftlab.config.ts, they agree.`);
}
