/**
 * The schema of a violation: a broken law, or an unmet demand (progress in time). Laws, reports, files and child
 * processes all use it.
 *
 * No code may depend on the wording of a message. Whatever code needs is a field, such as `traffic`, `error` or
 * `isInDoubt`. If such a field comes from an event, the stored trace omits it, so that trace hashes stay the same.
 * There are two exceptions: the readers of stored files parse sentences, and a stall's wording is part of a replay
 * token.
 *
 * Servers and source positions aren't parsed from text either. A report finds absent servers from the trace and a
 * finding's `servers`, and takes paths only from a stack's frames (engine/trace/stack-frame.ts).
 *
 * Three renderers replace names in finished text, but base no decision on it: explain/own-names.ts, grade/own-paths.ts,
 * and the diagrams, which add a client's kind to its name.
 */
import * as z from "zod";
import { count, list, text, texts } from "../engine/trace/bounded";

const NAME_MAX = 200;
const SERVERS_MAX = 100;
const LINES_MAX = 100;

const trafficSchema = z.object({
  bound: z.enum(["upper", "lower"]),
  unit: z.enum(["messages", "bytes"]).optional(),
  /** Set if only the requests from one server to another count. */
  link: z.object({ from: count, to: count }).optional(),
  /** Set if the limit holds for any idle cluster, whatever came before. */
  isIdle: z.literal(true).optional(),
});

const errorSchema = z.object({
  kind: z.enum(["exit", "deadlock", "other"]),
  /** The error alone, without the server. The submission may have written it. */
  text: text(),
});

export const violationSchema = z.object({
  /** The law's name. It is `submission` for an error in the submission's code, and `budget` for an exceeded limit. */
  law: text(NAME_MAX),
  /** The law's title, such as `At most one leader per term`. */
  title: text(NAME_MAX),
  /** The law's source, such as `Raft §5.2`. It is empty for a law that isn't from the paper. */
  source: text(NAME_MAX),
  /** The number of the event that shows the violation. `atUs` is its virtual time. */
  n: count,
  atUs: count,
  servers: list(count, SERVERS_MAX),
  /** One sentence that says what happened. */
  what: text(),
  /** Both `expected` and `got` are empty if there is nothing to compare. */
  expected: text(),
  got: text(),
  /** The replica's method that the texts name by a bare word, which another language may spell differently. */
  method: z.literal("start").optional(),
  /** For `traffic`, the limit that the run missed. Older files lack this field. */
  traffic: trafficSchema.optional(),
  /** For `submission`, the error. Older files lack this field. */
  error: errorSchema.optional(),
  /** Set if a limitation of raftlab may have caused the violation. */
  isInDoubt: z.literal(true).optional(),
  /** Set if no random timeout or loss can explain the violation. It then costs points at once, even in an extra run. */
  isBeyondLuck: z.literal(true).optional(),
  /** Since when the servers owed what is expected, and which faults and work lasted meanwhile. */
  meanwhile: text().optional(),
  /** When they began to owe it, and the index of the entry if it is about one. */
  debt: z.object({ sinceUs: count, index: count.optional() }).optional(),
  /** Further lines of evidence, such as the operations of a history. */
  evidence: texts.optional(),
  /** The event number for each line of `evidence`. */
  evidenceAt: list(count, LINES_MAX).optional(),
  /** For `shows-its-point`, the behavior that the run lacks, such as `election`. */
  point: text(NAME_MAX).optional(),
  /**
   * For `linearizable`, the number of the event that invoked the write that a get missed, or saw twice or too early.
   */
  writeAt: count.optional(),
  /** One likely cause, without the prefix "Often:". It is empty if there is none. */
  often: text(),
  /** For an exception, the stack frames in the student's code. */
  frames: texts,
  /** Set if the code reached a stub. The outcome is then "not started". */
  todo: z.object({ lab: text(), what: text() }).optional(),
});

export type Violation = z.infer<typeof violationSchema>;

/** A violation as a law reports it. Unlike a stored {@link Violation}, it may be inconclusive. */
export interface LawResult extends Violation {
  /** One sentence that says why the law can't be decided. If it is set, the outcome is "unknown". */
  unknown?: string;
}
