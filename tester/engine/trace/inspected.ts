import type { JsonText, NodeId } from "./event";

/**
 * The internals of one turn of a node: which of its Raft fields changed, and which code ran. They are recorded only on request,
 * aren't part of the trace, and affect no verdict or hash.
 */
export interface Inspected {
  /** The number of the trace's last event at the end of the turn. */
  n: number;
  server: NodeId;
  /**
   * The changed fields, by name. `log` is `[kept, …entries]`: the number of unchanged entries, followed by the new ones. A custom
   * log class is reported as `logSizes`, which holds its numeric fields and `[length]` for each of its arrays.
   */
  fields: JsonText;
  /** The source position of each line printed during the turn: `raft.ts:12:3`, or "" if unknown. */
  printedAt?: string[] | undefined;
  /** The numbers of the branches that ran, in order and without repeats: `,7,9,8`. */
  ran?: string | undefined;
}
