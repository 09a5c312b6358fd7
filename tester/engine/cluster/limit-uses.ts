/**
 * How near a program came to the numeric limits that a test checked. Like marks, these values aren't in the trace and
 * affect no verdict. The student's page of performance shows them.
 */

export const LIMIT_USES_MAX = 50;

/** A program's value, beside the limit that it was compared with. */
export interface LimitUse {
  /** What was measured, with its unit, such as `ms until there is a leader`. */
  what: string;
  value: number;
  limit: number;
  /** Set if the value must be at least the limit. Otherwise it must be at most the limit. */
  isLower?: true | undefined;
  /** The reason for the limit. It identifies the limit if `what` varies, for example because it names servers. */
  why?: string | undefined;
}

/** Returns how much of a limit a value uses: 1 at the limit, and more beyond it. */
export function shareOfLimit({ value, limit, isLower }: LimitUse): number {
  if (value === limit) return 1;
  return isLower ? limit / value : value / limit;
}

/** Keeps the value that came nearest to each limit, for one run or for many. The first of equal ones stays. */
export class LimitUses<Use extends LimitUse = LimitUse> {
  private readonly nearest = new Map<string, Use>();

  note(use: Use): void {
    // A scenario may switch a limit off with Infinity, which JSON can't carry.
    if (!Number.isFinite(use.value) || !Number.isFinite(use.limit)) return;
    // A reason may quote figures that vary from run to run.
    const key = `${use.isLower} ${use.why?.replace(/\d+/g, "") ?? use.what}`;
    const before = this.nearest.get(key);
    const isNearer = before ? shareOfLimit(use) > shareOfLimit(before) : this.nearest.size < LIMIT_USES_MAX;
    if (isNearer) this.nearest.set(key, use);
  }

  /** In order of first occurrence. */
  get all(): Use[] {
    return [...this.nearest.values()];
  }
}
