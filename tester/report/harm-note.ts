/**
 * Writes the sentence that says whether a law that was broken in an extra run costs points, and why. An extra run is an
 * audit (a passing run replayed, then given new faults) or a walk.
 */
import { line, type Shown } from "../base/text/shown";
import { REPEATS_MIN, type Harm, type RunOutcome } from "../run/outcome";

export const REPEATS_RULE = line`A broken law does cost points if ${REPEATS_MIN} extra runs of one seed break it.`;

const NOTES: Readonly<Record<Harm, Shown>> = {
  "wrong result": line`The tester let this run go on, and it ended in a wrong result.`,
  stuck: line`The cluster was still stuck when the tester had to end this run.`,
  repeated: line`This costs points because ${REPEATS_MIN} extra runs of one seed broke the same law.`,
  none: line`The tester saw no harm in this run, so by itself it is only a warning. ${REPEATS_RULE}`,
};

/** Returns undefined for a test's own run, and for a violation that is a wrong result itself. */
export function describeHarm({ harm }: Pick<RunOutcome, "harm">): Shown | undefined {
  return harm && NOTES[harm];
}
