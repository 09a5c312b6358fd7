/** A row of adjustments that a folder has already applied keeps the meaning that it had then. */
import type { Adjustment } from "../../../score/corrections";
import { withTeamMeaning } from "../../folder/upgrade/older-adjustments";
import type { Grade } from "../../result";
import { studentKey } from "../../student";
import { adjustmentsIn, isSameAdjustment } from "./adjustments-file";
import type { ClassList } from "./class-list";
import { effectOf } from "./totals";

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

/** A total stays one for the work that it was first applied to, also if it has become one member's since. */
function withWorkOfTotal(row: Adjustment, grades: readonly Grade[]): Adjustment {
  const isRow = (each: Adjustment): boolean =>
    isSameAdjustment({ ...each, member: row.member && (each.member ?? row.member) }, row);
  const givenFor = grades.flatMap(adjustmentsIn).find(isRow)?.givenFor;
  return givenFor === undefined ? row : { ...row, givenFor };
}
