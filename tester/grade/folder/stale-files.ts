/** Finds the submissions whose files may not be their students' newest attempt, as when a download is out of date. */
import { indexBy } from "../../base/group-by";
import { keysOf } from "../comparison";
import { isGraded, type Doubt, type Grade } from "../result";
import { studentKey } from "../student";
import type { StudentRow } from "../students/row";
import { readingsOf } from "../time/readings";

function doubtThat(clause: string): Doubt {
  return {
    about: "stale files",
    text: `${clause}. Download the submissions again, or confirm these files with a new row in adjustments.csv that adds 0 points.`,
  };
}

/** Returns each reading of her time on the platform's clock. A time on the instructor's own roster may be a correction. */
function platformTimesOf(row: StudentRow | undefined): number[] {
  const text = row?.gradedWith?.submitted ?? (row?.roster?.participant && row.submissions.at(0)?.time?.slice(0, 16));
  return text ? readingsOf(text, undefined).map(({ moment }) => moment.toMillis()) : [];
}

/** Returns a function that compares a grade with the earlier one. A doubt lasts for as long as the attempt does. */
export function staleFilesFinder(
  before: readonly StudentRow[] = [],
  after: readonly StudentRow[] = [],
): (grade: Grade, was: Grade) => Doubt[] {
  const tables = [before, after].map((rows) => indexBy(rows, "key"));
  const hasNewerTime = (key: string): boolean => {
    const [old, now] = tables.map((rows) => platformTimesOf(rows.get(key)));
    return !now.some((ms) => old.includes(ms)) && Math.max(...now) > Math.min(...old);
  };
  return (grade, was) => {
    const advance = (grade.uploadOrder ?? NaN) - (was.uploadOrder ?? NaN);
    if (advance > 0 || grade.isAbsent) return [];
    if (grade.submissionHash !== was.submissionHash)
      return advance < 0 && isGraded(was) && keysOf(was) === keysOf(grade)
        ? [doubtThat("It is an older attempt than the one that was graded before")]
        : [];
    const { doubts = [] } = was;
    // If the files came first, the time has only caught up with them.
    if (!doubts.some(({ about }) => about === "stale time") && grade.students?.map(studentKey).some(hasNewerTime))
      return [doubtThat("The platform has a newer submission time, but the files are the same")];
    return doubts.filter(({ about }) => about === "stale files");
  };
}
