/**
 * The adapter for the course platform Classroom 50, which reads its tables of scores. `formats/classroom50.ts` writes
 * the results of its autograder.
 */
import type { Column } from "../../roster/table/columns";
import type { Platform, PlatformTable } from "../platform";
import { isScoreExport, scoresAsRoster } from "./scores";

function flagColumns({ columns }: PlatformTable): Column[] {
  const hasScores = columns.some(({ name }) => /^max.?score$/i.test(name));
  return columns.filter(({ name }) => hasScores && /^late$/i.test(name));
}

export const CLASSROOM_50: Platform = {
  name: "Classroom 50",
  table: {
    fits: (table) => isScoreExport(table) || flagColumns(table).length > 0,
    asRoster: scoresAsRoster,
    flagColumns,
    statusIn(table, row) {
      const [flag = ""] = flagColumns(table).map((column) => table.peek(row, column));
      if (/^(yes|true)$/i.test(flag)) return { hasSubmitted: true, isLate: true };
      return /^(no|false)$/i.test(flag) ? { hasSubmitted: true, isLate: false, days: 0 } : undefined;
    },
  },
};
