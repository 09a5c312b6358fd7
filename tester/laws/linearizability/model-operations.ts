/** The inputs and outputs of the two built-in models: a key/value store and a register. */

/** What a clerk asks the store for. */
export interface KeyValueInput {
  op: "get" | "put" | "append";
  /** As people read it: `"x"`. Keys are equal where these are. */
  key: string;
  /** What a put leaves ({@link KeyValueOutput}), or the text that is appended; `""` for a get. */
  value: string;
}

/** What a get read, as a state of the model; `""` for a put or an append that returned. */
export type KeyValueOutput = string;

/** Values are texts as the history spells them. */
export type RegisterInput =
  | { op: "read"; key: string }
  | { op: "write"; key: string; value: string }
  /** Compare and set: writes `to` where it finds `from`, else changes nothing. */
  | { op: "cas"; key: string; from: string; to: string };

/** What a read read; for a write `true`; for a cas whether it found `from`. */
export type RegisterOutput = string | boolean;
