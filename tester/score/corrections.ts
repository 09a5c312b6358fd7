/** The changes to a total that don't come from the tests: a late penalty, and the instructor's adjustments. */
import { roundPoints } from "./round-points";

export interface Lateness {
  /** The days after the student's individual deadline, rounded up. Absent if the time is unknown. */
  days?: number | undefined;
  /** The penalty, as a percentage of the points earned. */
  percent: number;
}

export interface Adjustment {
  /** `add` adds the points to the total, and `total` replaces the total. */
  kind: "add" | "total";
  points: number;
  /** The student sees this text. It is empty in an anonymous report. */
  reason: string;
  /** The lab part that gets the added points, if its row names one. */
  lab?: string | undefined;
  /** The amount as it was written, if that was on another scale: `12 of 20`. */
  written?: { points: number; outOf: number } | undefined;
  /** The key of the one member of a team whom it is for. */
  member?: string | undefined;
  /** Set if its row names a team, or a team's submission. */
  namesTeam?: true | undefined;
  /** For a total, or a 0 for missing work, identifies the work that it was given for. */
  givenFor?: string | undefined;
}

export interface Correction {
  kind: "lateness" | "adjustment";
  /** The change to the total. A penalty is negative. */
  points: number;
  /** A sentence for the student. */
  reason: string;
}

export interface Circumstances {
  lateness?: Lateness | undefined;
  adjustments?: readonly Adjustment[] | undefined;
}

/**
 * Applies the late penalty, and then the adjustments. The total may exceed the maximum, but is never negative. It isn't
 * rounded, but the corrections are, so that they add up to the change of the rounded total.
 */
export function applyCorrections(
  subtotal: number,
  { lateness, adjustments = [] }: Circumstances,
): { total: number; corrections: Correction[] } {
  const corrections: Correction[] = [];
  let total = subtotal;
  const change = (kind: Correction["kind"], to: number, reason: string): void => {
    corrections.push({ kind, points: roundPoints(roundPoints(to) - roundPoints(total)), reason });
    total = to;
  };
  if (lateness?.percent) change("lateness", total * (1 - lateness.percent / 100), describeLateness(lateness));
  for (const each of adjustments)
    change("adjustment", each.points + (each.kind === "add" ? total : 0), describeAdjustment(each));
  if (total < 0) change("adjustment", 0, "A total can't be less than 0.");
  return { total, corrections };
}

export function describeLateness({ days, percent }: Lateness): string {
  if (days === undefined) return "The submission was late.";
  const cost = percent === 0 ? "" : `, which costs ${Number(percent.toPrecision(12))}% of its points`;
  return `The submission was ${days === 1 ? "1 day" : `${days} days`} late${cost}.`;
}

export function describeAdjustment({ kind, points, reason, lab, written }: Adjustment): string {
  const amount = written
    ? `${Math.abs(written.points)} of ${written.outOf} points`
    : `${Math.abs(points)} ${Math.abs(points) === 1 ? "point" : "points"}`;
  const place = lab === undefined ? "" : ` in Lab ${lab.toUpperCase()}`;
  const what =
    kind === "total" ? `set the total to ${amount}` : `${points < 0 ? "took off" : "added"} ${amount}${place}`;
  return reason === "" ? `The instructor ${what}.` : `The instructor ${what}: ${reason.replace(/[^.!?]$/, "$&.")}`;
}
