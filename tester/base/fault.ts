/** The errors that end a command without a verdict, through no fault of the submission. */

/** An error in the kit or the machine, not in the submission. There is no verdict, and the exit code is 3. */
export class KitError extends Error {
  override readonly name: string = "KitError";
}

/**
 * A problem with the machine, such as a full disk. The message is one sentence that says what to do. The exit code is
 * 3.
 */
export class MachineError extends KitError {
  override readonly name: string = "MachineError";
}

/**
 * The course allows something that the kit doesn't support, so retrying won't help. The message is a full sentence, and
 * suits both a student and an instructor.
 */
export class KitGap extends KitError {}

/** The advice that the students' commands print after a {@link KitGap}'s message. */
export const GAP_ADVICE = "If you can't resolve this, ask your instructor.";

/** The run was canceled, because the user pressed Ctrl-C or its result is no longer needed. */
export class GivenUp extends Error {
  override readonly name = "GivenUp";

  constructor() {
    super("the run was canceled");
  }
}

/** The kit's own suites set this variable, for themselves and for the commands that they start. */
export const THROW_HIDDEN_ERRORS = "RAFTLAB_THROW_HIDDEN_ERRORS";

/**
 * Whether to rethrow an error that is normally swallowed, because it would only cost the user one detail of a report.
 * The kit's own tests turn this on to find such bugs. A browser has no `process`.
 */
export function shouldThrowHiddenErrors(): boolean {
  return typeof process !== "undefined" && process.env[THROW_HIDDEN_ERRORS] === "1";
}
