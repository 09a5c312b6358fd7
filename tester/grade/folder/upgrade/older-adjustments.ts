/** Keeps the meaning of the adjustments that an earlier version has applied to a team. */
import type { Adjustment } from "../../../score/corrections";
import type { Grade } from "../../result";
import { effectOf } from "../../students/adjustments/totals";

/**
 * Up to version 0.12, a member's row counted for her whole team, and equal rows of several members counted once. A
 * team's stored adjustment without `namesTeam` may come from such rows.
 */
export function withTeamMeaning(rows: readonly Adjustment[], grades: readonly Grade[]): Adjustment[] {
  const takeFrom = (all: Adjustment[], row: Adjustment): Adjustment | undefined => {
    const at = all.findIndex((each) => effectOf(each) === effectOf(row));
    return at < 0 ? undefined : all.splice(at, 1)[0];
  };
  const teams = grades.filter(({ students = [] }) => students.length > 1);
  const older = teams.flatMap(({ adjustments = [] }) => adjustments).filter(({ namesTeam }) => !namesTeam);
  const shared = rows.filter(({ member }) => member === undefined);
  for (const row of shared) takeFrom(older, row);
  const kept = new Set<Adjustment>();
  const own = [...Map.groupBy(rows, ({ member }) => member)].flatMap(([member, hers]) => {
    const left = [...older];
    return hers.filter((row) => {
      const applied = member && takeFrom(left, row);
      if (applied) kept.add(applied);
      return member && !applied;
    });
  });
  return [...shared, ...kept, ...own];
}
