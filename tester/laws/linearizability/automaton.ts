/**
 * The interface through which the linearizability search runs a model. A "part" of a history is the operations on one
 * independent piece of state, such as one key.
 */

/** Returned instead of a state if the operation couldn't have produced its result. */
export const WRONG = -1;

/**
 * A model compiled for the operations of one part of a history. States are small numbers, starting at 0, and each
 * transition is a table lookup. Operations are identified by their index in the part.
 *
 * States that no result in the part can distinguish may share a number.
 */
export interface Automaton {
  /** Returns the state after an operation, or {@link WRONG}. */
  next(state: number, operation: number): number;
  /** Whether the result of a read-only operation is still reachable. See `SearchHints.canReach`. */
  canReach(state: number, observer: number): boolean;
  /** The estimated memory use. It is the same on every machine. */
  readonly bytes: number;
  /**
   * For an operation that never returned: false if no valid order needs it. By default any such operation may be
   * needed.
   */
  mayHelp?(operation: number): boolean;
}
