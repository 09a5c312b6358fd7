/** For tests: the table of students that a roster alone gives. */
import type { Roster } from "../roster/roster";
import { buildClassTable, type ClassTable } from "./enrollment";
import { joinStudents } from "./join/join";

export function tableOf(roster: Roster): ClassTable {
  const { rows } = joinStudents({ roster: roster.students, entries: undefined, stored: [] });
  return buildClassTable(rows, { ...roster, table: "roster" });
}
