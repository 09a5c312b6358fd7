import type { JsonText, NodeId } from "./event";

/**
 * The internals of one turn of a node: which fields of its Raft changed, and which code ran. This is recorded only on request. It
 * isn't part of the trace, and affects no verdict or hash.
 */
export interface Inspected {
  /** The number of the trace's last event at the end of the turn. */
  n: number;
  server: NodeId;
  /**
   * The changed fields, by name. `log` is `[kept, …entries]`: the number of unchanged entries, followed by the new ones. A log
   * that has its own class is reported as `logSizes`, which holds its numeric fields and `[length]` for each of its arrays.
   */
  fields: JsonText;
  /** The source position of each line printed during the turn: `raft.ts:12:3`, or "" if unknown. */
  printedAt?: string[] | undefined;
  /** The numbers of the branches that ran, each once and in order: `,7,9,8`. */
  ran?: string | undefined;
}
