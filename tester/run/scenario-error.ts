/**
 * Decides whether a scenario threw because of the program's behavior, or because of its own bug.
 *
 * After such an exception the tester makes no closing demand, because other branches of the scenario may still inject
 * faults.
 */
import type { Scenario } from "../course/scenario";
import type { ClusterEngine } from "../engine/cluster/cluster";
import { PreconditionError } from "../engine/cluster/demands";

/** The mark (a named milestone of a scenario) that is recorded as missed if the scenario throws. */
export const COMPLETION_MARK = "the test runs to completion";

/** The number of characters of an error message that go into the trace. */
const MESSAGE_CHARS_MAX = 200;

/**
 * Blames a scenario's exception on the program, if the program behaved in a way that the scenario didn't expect. The
 * run then ends early, which this function records in the trace and the marks.
 *
 * @returns false if there is no sign that the program caused the error, in which case the scenario has a bug
 */
export function blameProgram(cluster: ClusterEngine, { list }: Scenario, error: unknown): boolean {
  // The code that plays a list of steps must cope with any program, so its exceptions are the kit's own bugs.
  if (list !== undefined && !(error instanceof PreconditionError)) return false;
  const missedMark = cluster.marks.all.findLast((mark) => mark.missed > 0);
  // There are three signs: the run has missed a milestone; a wait, a search for a leader or a command has just failed;
  // or the error says that a demand's precondition doesn't hold.
  if (missedMark === undefined && !cluster.hasJustMissed && !(error instanceof PreconditionError)) return false;
  const message = (error instanceof Error ? error.message : String(error)).slice(0, MESSAGE_CHARS_MAX);
  const after = missedMark === undefined ? "" : ` after it missed "${missedMark.name}"`;
  cluster.endEarly(`the test ends early${after}: ${message}`);
  cluster.mark(COMPLETION_MARK, false);
  return true;
}
