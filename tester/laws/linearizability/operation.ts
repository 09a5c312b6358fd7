/** One operation of a history, from its invocation to its return. */
export interface Operation<Input, Output> {
  /** The client: `C0`, or a process name from the history file. */
  client: string;
  input: Input;
  /** The result. It is undefined if the operation never returned, or if its outcome is unknown. */
  output: Output | undefined;
  /** The number of the invocation's event. Event numbers are unique, and are a history's only clock. */
  invokedAt: number;
  /** The number of the return's event, or undefined if the operation never returned. */
  returnedAt: number | undefined;
}
