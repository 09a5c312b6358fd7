/** What fakes earn, as `raftlab mutants --fakes --json FILE` writes it, and as a section of docs/instructors/trust.md. */
import * as z from "zod";
import { table } from "./markdown";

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

/** Each fake's points of 100 in a lab part, and those that it doesn't deserve: the most of any part. */
export function fakesSection({ kit, fakes, beyondMax }: FakedReport): string {
  const most = (earned: readonly Earned[], of: "points" | "beyond"): number =>
    Math.max(0, ...earned.map((each) => each[of]));
  const rows = fakes.map(({ name, does, earned }) => [name, does, most(earned, "points"), most(earned, "beyond")]);
  return [
    "## Fakes",
    "",
    `Programs that only look like a Raft. A few tests pass with some of them rightly: one server alone, say, needs no`,
    `messages. Of the other tests' 100 points in a lab part, none may earn more than ${beyondMax}. (Kit ${kit}.)`,
    "",
    table(["fake", "what it does", "points in its best lab part", "undeserved ones"], rows),
  ].join("\n");
}
