/** Says why a violation in an audit or a walk costs points, or that it doesn't. */
import { line, type Shown } from "../base/text/shown";
import { REPEATS_MIN, type Harm, type RunOutcome } from "../run/outcome";

const NOTES: Readonly<Record<Harm, Shown>> = {
  "wrong result": line`If the tester lets this run go on, it ends in a wrong result.`,
  stuck: line`If the tester lets this run go on, the cluster stays stuck.`,
  repeated: line`This run alone would only be a warning, but ${REPEATS_MIN} extra runs of its seed broke the same law.`,
  none: line`The tester found no harm when it let this run go on. In a grade, that is only a warning, unless ${REPEATS_MIN} extra runs of one seed break the same law.`,
};

/** Returns undefined for a test's own run, and for a violation that is a wrong result itself. */
export function harmNote({ harm }: RunOutcome): Shown | undefined {
  return harm && NOTES[harm];
}
