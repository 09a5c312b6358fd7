/**
 * Merges the adjustments of a team's members. A team shares one grade, but the instructor's table may have a row for
 * each member.
 */
import type { Adjustment } from "../../../score/corrections";
import { keyOf } from "../../roster/table/columns";

/** The rows that name one member of a team. */
export interface MemberRows {
  /** The member's name, id or login, as the table has it. */
  word: string;
  /** Set if she has joined a submission that was graded without her, so her rows may be about other work. */
  isNewcomer: boolean;
  adjustments: Adjustment[];
}

/** Returns a key for comparing members' rows. It leaves out rows that add 0 points, since they contradict nothing. */
function effectOf({ adjustments }: MemberRows): string {
  const effective = adjustments.filter(({ kind, points }) => points !== 0 || kind === "total");
  return effective
    .map(({ kind, points, lab, reason }) => JSON.stringify([kind, points, lab, keyOf(reason)]))
    .sort()
    .join();
}

/**
 * Returns a team's adjustments, in which its members' equal rows count once, or undefined if the rows conflict.
 *
 * @param own the rows that name the team or its submission
 */
export function teamAdjustments(
  members: readonly MemberRows[],
  own: readonly Adjustment[] = [],
): Adjustment[] | undefined {
  const effective = members.filter(effectOf);
  const first = (effective.length > 0 ? effective : members).find(({ isNewcomer }) => !isNewcomer);
  const all = [...own, ...(first?.adjustments ?? [])];
  const areEqual = effective.every((each) => first && effectOf(each) === effectOf(first));
  return areEqual && (all.length < 2 || all.every(({ kind }) => kind === "add")) ? all : undefined;
}
