/** What fakes earn, as `raftlab mutants --fakes --json FILE` writes it. */
import * as z from "zod";

const points = z.number().nonnegative();

const earnedSchema = z.strictObject({
  lab: z.string(),
  points,
  /** Of these, the points of tests whose point it doesn't show. */
  beyond: points,
  /** Tests that it passed on every seed, `2a/lone-server`; with the reason why that is deserved, where it is. */
  passed: z.array(z.strictObject({ name: z.string(), points, right: z.string().optional() })),
});

/** What a fake earns in one lab part. */
export type Earned = z.infer<typeof earnedSchema>;

export const fakedSchema = z.strictObject({
  format: z.literal("raftlab/fakes/1"),
  /** First digits of the kit's hash. */
  kit: z.string(),
  seeds: z.strictObject({ choice: z.string(), base: z.number() }),
  /** Most points that a fake may earn in a lab part beyond what it does right. */
  beyondMax: points,
  fakes: z.array(
    z.strictObject({
      name: z.string(),
      does: z.string(),
      earned: z.array(earnedSchema),
      runs: z.number(),
      cpuMs: z.number(),
    }),
  ),
});

export type FakedReport = z.infer<typeof fakedSchema>;
