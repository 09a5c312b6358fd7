/** The stored form of an instructor's change to a total. */
import * as z from "zod";
import type { Adjustment } from "../score/corrections";

export const adjustmentSchema = z.object({
  kind: z.enum(["add", "total"]),
  points: z.number(),
  reason: z.string(),
  madeFor: z.string().optional(),
}) satisfies z.ZodType<Adjustment>;
