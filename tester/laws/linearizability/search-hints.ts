import type { Automaton } from "./automaton";
import type { Operation } from "./operation";

/**
 * Optional knowledge about a model's operations. It lets the search detect dead ends early, and report a violation with
 * few operations. Without it, the verdicts are the same but the search is slower.
 */
export interface SearchHints<Input, Output, State extends string | number> {
  /** Whether an operation with this result is an observer, which never changes the state. A get is an observer. */
  observes(input: Input, output: Output | undefined): boolean;
  /**
   * Returns false only if no sequence of operations leads from `state` to one in which the observer returns `output`.
   * Operations for which {@link reopens} is true don't count.
   */
  canReach(state: State, input: Input, output: Output): boolean;
  /** Whether {@link reopens} can be true for this operation. */
  mayReopen(input: Input): boolean;
  /** Whether `write` can make an observer's unreachable result reachable again. */
  reopens(write: Input, input: Input, output: Output): boolean;
  /** Whether the operation is valid in every state, like a put or an append. */
  isAlwaysRight(input: Input): boolean;
  /** Whether the operation is always valid and overwrites the whole state, like a put. */
  forgets(input: Input): boolean;
  /**
   * Returns false only if `write` can be removed from every valid order without invalidating this result. Removing such
   * writes keeps a linearizable history linearizable, so a violation in the smaller history is also one in the
   * original.
   */
  mayMatter(write: Input, input: Input, output: Output | undefined): boolean;
  /** Compiles the model for these operations, if that is faster than calling it for each state. */
  automaton?(operations: readonly Operation<Input, Output>[], initial: State): Automaton;
}
