/** A row of adjustments that a folder has already applied keeps the meaning that it had then. */
import type { Adjustment } from "../../../score/corrections";
import type { Grade } from "../../result";
import { keyOf } from "../../roster/table/columns";
import { studentKey } from "../../student";
import { adjustmentsIn, isSameAdjustment } from "./adjustments-file";
import type { ClassList } from "./class-list";

export class AppliedRows {
  /** The last grades with adjustments. A new attempt or a new partner may have renamed their submissions. */
  private readonly adjusted: readonly { grade: Grade; names: readonly string[] }[];

  constructor(before: readonly Grade[], list: ClassList) {
    this.adjusted = before
      .filter((grade) => adjustmentsIn(grade).length > 0)
      .map((grade) => ({
        grade,
        names: [grade.submission, ...list.submissionsOf(grade.students?.map(studentKey) ?? [])],
      }));
  }

  /** Whether a member's row was applied, to her or to her team. */
  has(submission: string, row: Adjustment): boolean {
    const applied = this.gradesOf(submission).flatMap(adjustmentsIn);
    return applied.some(
      (each) => !each.namesTeam && (each.member ?? row.member) === row.member && effectOf(each) === effectOf(row),
    );
  }

  /** Returns a submission's rows with what the last grades record about them. */
  complete(submission: string, rows: readonly Adjustment[]): Adjustment[] {
    const grades = this.gradesOf(submission);
    return withTeamMeaning(rows, grades).map((row) => withWorkOfTotal(row, grades));
  }

  private gradesOf(submission: string): Grade[] {
    return this.adjusted.filter(({ names }) => names.includes(submission)).map(({ grade }) => grade);
  }
}

function effectOf({ kind, points, written, lab, reason }: Adjustment): string {
  return JSON.stringify([kind, written ?? points, lab, keyOf(reason)]);
}

/** A total stays one for the work that it was first applied to, also if it has become one member's since. */
function withWorkOfTotal(row: Adjustment, grades: readonly Grade[]): Adjustment {
  const isRow = (each: Adjustment): boolean =>
    isSameAdjustment({ ...each, member: row.member && (each.member ?? row.member) }, row);
  const givenFor = grades.flatMap(adjustmentsIn).find(isRow)?.givenFor;
  return givenFor === undefined ? row : { ...row, givenFor };
}

/**
 * Up to version 0.12, a member's row counted for her whole team, and equal rows of several members counted once. A
 * team's stored adjustment without `namesTeam` may come from such rows.
 */
function withTeamMeaning(rows: readonly Adjustment[], grades: readonly Grade[]): Adjustment[] {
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
