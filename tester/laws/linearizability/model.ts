/**
 * The sequential specification of an object, against which a history is checked.
 *
 * States are strings or numbers, so they can be compared with `===`.
 */
export interface Model<Input, Output, State extends string | number> {
  initial: State;
  /**
   * Returns the part that an operation belongs to, such as its key. Parts are independent, and are checked separately.
   */
  partOf(input: Input): string;
  /**
   * Returns the state after the operation, or undefined if the object can't return `output` in `state`. If the result
   * is unknown, `output` is undefined, and any result is valid.
   */
  step(state: State, input: Input, output: Output | undefined): State | undefined;
  /** Formats an operation: `get("x") → "ab"`, `append("x", "b")`. See {@link step} for `output`. */
  tell(input: Input, output: Output | undefined): string;
}
