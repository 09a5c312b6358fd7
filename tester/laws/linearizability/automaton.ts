/** Instead of a state, where the object can't have answered so. */
export const WRONG = -1;

/**
 * A model made for the operations of one part: its states are small numbers, 0 the initial one, and what each operation
 * does in each state is a look-up. Operations are known by their numbers in the part.
 *
 * States that no answer of the part tells apart may share a number.
 */
export interface Automaton {
  /** The state after an operation, or {@link WRONG}. */
  next(state: number, operation: number): number;
  /** Whether an observer's answer can still come about: see `Insight.canReach`. */
  canReach(state: number, observer: number): boolean;
  /** About what it takes, bytes; the same on every machine. */
  readonly bytes: number;
  /** False where no order needs this operation, which never returned. Absent: they all may be needed. */
  mayHelp?(operation: number): boolean;
}
