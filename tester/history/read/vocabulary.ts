import type { Model } from "../../laws/linearizability/model";
import type { Operation } from "../../laws/linearizability/operation";
import type { SearchHints } from "../../laws/linearizability/search-hints";
import type { HistoryEvent } from "./event";

/**
 * A model for the linearizability checker (a key/value store or a register), and the rules for reading its operations
 * from a history file.
 */
export interface Vocabulary<Input, Output> {
  name: "key-value" | "register";
  model: Model<Input, Output, string>;
  /** Returns the facts about these operations that speed up the search. */
  hintsOf(operations: readonly Operation<Input, Output>[]): SearchHints<Input, Output, string>;
  functions: readonly string[];
  /** Returns the input of an `invoke` event, or an error message. */
  inputOf(event: HistoryEvent): Input | string;
  /** Returns the output of an `ok` event for `input`, or an error message. */
  outputOf(event: HistoryEvent, input: Input): { output: Output } | string;
}
