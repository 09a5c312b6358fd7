import type { JsonText, NodeId } from "./event";

/**
 * Which of its Raft's own fields a server changed in one event: a record beside the trace, made only where somebody
 * asked for it. No verdict and no hash knows of it.
 */
export interface Inspected {
  /** The last event of the trace when the server had done all that the event made it do. */
  n: number;
  server: NodeId;
  /** Fields by name. `log` is `[kept, …entries]`: so many entries stay, and these follow them. */
  fields: JsonText;
  /** Where the lines were printed that the event made it print, in their order: `raft.ts:12:3`, or "". */
  printedAt?: string[] | undefined;
}
