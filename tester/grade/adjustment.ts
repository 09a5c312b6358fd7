/** An instructor's change to a total, with its reason. */
import * as z from "zod";

export const adjustmentSchema = z.object({
  /** `add` adds the points to the total, and `total` replaces the total. */
  kind: z.enum(["add", "total"]),
  points: z.number(),
  /** The student sees this text. It is empty in an anonymous report. */
  reason: z.string(),
});

export type Adjustment = z.infer<typeof adjustmentSchema>;

/** Returns a total after its adjustments. The result may exceed the labs' maximum points, but is never negative. */
export function adjustedTotal(earned: number, adjustments: readonly Adjustment[]): number {
  const total = adjustments.reduce((sum, { kind, points }) => (kind === "add" ? sum + points : points), earned);
  return Math.max(0, total);
}

export function adjustmentInWords({ kind, points, reason }: Adjustment): string {
  const amount = `${Math.abs(points)} ${Math.abs(points) === 1 ? "point" : "points"}`;
  const what = kind === "total" ? `set the total to ${amount}` : points < 0 ? `took off ${amount}` : `added ${amount}`;
  return reason === "" ? `The instructor ${what}.` : `The instructor ${what}: ${reason.replace(/[^.!?]$/, "$&.")}`;
}
