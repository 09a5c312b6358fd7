/** For tests: the table of students that a roster alone gives. */
import type { Roster } from "../roster/roster";
import { classTableOf, type ClassTable } from "./enrollment";
import { joinStudents } from "./join/join";

export function tableOf(roster: Roster): ClassTable {
  const { rows } = joinStudents({ roster: roster.students, entries: undefined, stored: [] });
  return classTableOf(rows, { ...roster, table: "roster" });
}
