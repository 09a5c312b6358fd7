/**
 * A team shares one stored grade, but a member may have adjustments of her own. This derives her grade, which has its
 * own page and its own row in grades.csv.
 */
import { describeAdjustment } from "../../score/corrections";
import { withPartsGradedByHand } from "../hand-graded";
import type { Grade } from "../result";
import { studentKey, type Student } from "../student";
import { withTotalChecked } from "./adjustments/totals";
import { withWaiver } from "./missing-time";

/** Returns the grade of the student with this key. Her own total replaces the team's adjustments. */
export function ownGradeOf(grade: Grade, key: string): Grade {
  const { memberAdjustments = [], adjustments: shared = [], ...team } = grade;
  const own = memberAdjustments.filter(({ member }) => member === key).map(({ member: _, ...each }) => each);
  const member = own.length > 0 && grade.students?.find((each) => studentKey(each) === key);
  if (!member) return grade;
  const adjustments = own[0].kind === "total" ? own : [...shared, ...own];
  const notes = [...team.notes.slice(0, team.notes.length - shared.length), ...adjustments.map(describeAdjustment)];
  return withPartsGradedByHand(withTotalChecked(withWaiver({ ...team, member, adjustments, notes })));
}

/** Returns the students who get exactly this grade. */
export function recipientsOf({ member, students, memberAdjustments = [] }: Grade): Student[] | undefined {
  if (member !== undefined) return [member];
  return students?.filter((each) => !memberAdjustments.some((adjustment) => adjustment.member === studentKey(each)));
}

/** Returns the grades of the members who have adjustments of their own. */
export function memberGradesOf(grade: Grade): Grade[] {
  return (grade.students ?? []).map((each) => ownGradeOf(grade, studentKey(each))).filter(({ member }) => member);
}

/** Returns the grades as students get them. A team's is left out if every member has her own. */
export function splitByMember(grades: readonly Grade[]): Grade[] {
  return grades.flatMap((grade) => [...(recipientsOf(grade)?.length === 0 ? [] : [grade]), ...memberGradesOf(grade)]);
}
