import type { JsonText, NodeId } from "./event";

/**
 * The internals of one turn of a node: which of its Raft fields changed, and which code ran. They are recorded only on
 * request, aren't part of the trace, and affect no verdict or hash.
 */
export interface Inspected {
  /** The number of the trace's last event at the end of the turn. */
  n: number;
  server: NodeId;
  /**
   * The changed fields, by name. `log` is `[kept, …entries]`: the number of unchanged entries, followed by the new
   * ones. A custom log class is reported as `logSizes`, which holds its numeric fields and `[length]` for each of its
   * arrays.
   *
   * `all` lists every changed field of the server as text, such as `["Raft.votes", "Set(1) {2}"]`. The text is "" if
   * the field no longer has a value to show.
   */
  fields: JsonText;
  /** The source position of each line printed during the turn: `raft.ts:12:3`, or "" if unknown. */
  printedAt?: string[] | undefined;
  /** The numbers of the branches that ran, in order and without repeats: `,7,9,8`. */
  ran?: string | undefined;
  /**
   * The turn's evaluations of probes, in order, one per line: the probe's number, a space, and the result.
   *
   * - A read gives its value as a student would write it, in at most 60 characters: `12 -1`, `12 {term: 2, success:
   *   false}`.
   * - A write or a field gives its value too, unless that is an object. A call, or an unknown value, gives "".
   * - A test gives `true` or `false`, after the reads of its condition.
   * - A wait gives `+` and an id when it begins, and `-` and that id when it ends. An id is unique within a realm.
   * - What a wait is for follows, if it is known: `14 +7 reply 5` for the realm's RPC 5, and `14 +7 timer 3` for its
   *   timer 3. Threads also wait for a `timer`, a `lock`, a `channel` or a `condition`.
   * - In a language with threads, `lock` may go on to describe the holder: `14 +7 lock 6 9 1320000 88`. The numbers are
   *   the holder's own wait (0 if the holder has ended), the probe and the µs at which it took the lock, and the line
   *   of the last `return`, `break`, `continue` or closing brace that it has passed in that function since (0 if none).
   *   If these change, the `+` line is repeated with its id.
   * - The line `stall 2` stands where the tester's stall 2 stopped the running thread.
   *
   * A busy turn or a long run may leave out other reports, but never waits. A turn that has lost all reports of a probe
   * starts with a line that lists those probes: `?12,14`. The line `skipped 12` says that reports are missing just
   * before that probe's last one.
   */
  probed?: string | undefined;
}
