/** The inputs and outputs of the two built-in models: a key/value store and a register. */

export interface KeyValueInput {
  op: "get" | "put" | "append";
  /** The key as it is displayed, such as `"x"`. Two keys are equal if these strings are equal. */
  key: string;
  /**
   * The value that a put stores (encoded like a {@link KeyValueOutput}), or the string to append. It is `""` for a get.
   */
  value: string;
}

/** The value that a get returned, as a state of the model. It is `""` for a completed put or append. */
export type KeyValueOutput = string;

/** An operation on a register. Values are strings, exactly as they appear in the history. */
export type RegisterInput =
  | { op: "read"; key: string }
  | { op: "write"; key: string; value: string }
  /** Compare-and-set: writes `to` if the register holds `from`, and otherwise changes nothing. */
  | { op: "cas"; key: string; from: string; to: string };

/** The value that a read returned, `true` for a write, or whether a compare-and-set succeeded. */
export type RegisterOutput = string | boolean;
