/** Describes a submission's late days and penalty, which deadline.ts computes. */
import * as z from "zod";
import type { DateLocale } from "./parse-date";

export const latenessSchema = z.object({
  /** The days after the student's individual deadline, rounded up. Absent if the time is unknown. */
  days: z.number().int().positive().optional(),
  /** The penalty, as a percentage of the points. */
  percent: z.number().min(0).max(100),
});

export type Lateness = z.infer<typeof latenessSchema>;

export interface LateRule extends DateLocale {
  dueMs?: number | undefined;
  /** The penalty for each day or part of a day, as a percentage of the points earned. */
  percentADay: number;
}

export function latenessInWords({ days, percent }: Lateness): string {
  if (days === undefined) return "The submission was late.";
  const cost = percent === 0 ? "" : `, which costs ${percent}% of its points`;
  return `The submission was ${days === 1 ? "1 day" : `${days} days`} late${cost}.`;
}
