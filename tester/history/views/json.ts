/** The schema of the file that `raftlab check-history --json FILE` writes (docs/reference/check-history.md). */
import * as z from "zod";

const count = z.number().int().nonnegative();
const verdict = z.enum(["linearizable", "not", "unknown"]);

const operationSchema = z.strictObject({
  client: z.string(),
  /** A description. If it has more than 10,000 characters, its middle is left out. */
  text: z.string(),
  /** The positions of the invocation and of the return, if there is one. `clock` gives their unit. */
  from: count,
  to: count.nullable(),
});

export const historySchema = z.strictObject({
  format: z.literal("raftlab/history/1"),
  /** The input file, and the model that was used. */
  file: z.string(),
  model: z.string(),
  verdict,
  /** The command's exit code. */
  exitCode: count.max(2),
  /** `headline` and `sentences` are the printed text. */
  headline: z.string(),
  sentences: z.array(z.string()),
  /** Whether the positions of operations are line numbers or event numbers. */
  clock: z.enum(["line", "event"]),
  /** The number of operations. */
  operations: count,
  /** The result for each key. */
  parts: z.array(z.strictObject({ name: z.string(), verdict, operations: count })),
  /** Present if the verdict is `not`. */
  violation: z
    .strictObject({
      /** The key. */
      part: z.string(),
      /** The smallest set of the key's operations that was found to have no valid order. */
      smallest: z.array(operationSchema),
      /** The length of the longest valid order. */
      ordered: count,
      /** The operations that were candidates to come next. */
      stuck: z.array(operationSchema),
    })
    .optional(),
  /** The problems in the file. */
  problems: z.array(z.strictObject({ line: count, text: z.string() })),
});

export type HistoryResults = z.infer<typeof historySchema>;
