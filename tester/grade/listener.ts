/** What a grading tells its caller while it works. Nothing in grade/ prints. */
import type { Shown } from "../base/text/shown";
import { noProgress, type Progress } from "../report/terminal/progress";
import type { Unit } from "./result";

/** Hears how a grading goes. */
export interface Listener {
  /** A sentence about what came of the grading: how many grades there are, who has none, where the files are. */
  result(sentence: Shown): void;
  /** A sentence about the way there: what was read, ignored or replaced. */
  note(sentence: Shown): void;
  /** A long step begins. It reports to the returned value how far it is. */
  progress(what: "lab parts" | "timelines"): Progress;
  /** A lab part of a submission was graded. `done` also counts those that the journal had. */
  graded(unit: Unit, done: number, total: number): void;
}

/** Hears nothing. */
export const noListener: Listener = {
  result: () => undefined,
  note: () => undefined,
  progress: () => noProgress,
  graded: () => undefined,
};
