/**
 * `raftlab dialects`: assigns each student a Raft dialect (a variant of Raft with one changed rule), and prints the
 * roster with that column added, for the grader to read. The choice is derived from the salt, the course's secret, so
 * it is repeatable.
 */
import { createHmac } from "node:crypto";
import { stringify } from "csv-stringify/sync";
import { dialectNamed } from "../../grade/class/dialects";
import type { Roster } from "../../grade/roster/roster";
import { loadRoster } from "../../grade/roster/roster-options";
import { isNoTeam, teamKey } from "../../grade/roster/table/person";
import type { UnreadColumn } from "../../grade/roster/table/times";
import { findOrCreateSalt } from "../../grade/course-salt";
import { deriveSaltKey } from "../../grade/salt";
import { studentKey, type Student } from "../../grade/student";
import { dialects as all } from "../../protocols/protocols";
import type { Dialect } from "../../protocols/raft/dialects/dialect";
import { EXIT } from "../../run/outcome";
import { printData } from "../say";
import { UsageError } from "../../base/usage-error";
import { printer } from "./grade/printer";

interface DialectsOptions {
  roster: string;
  salt?: string;
  among?: string;
}

function drawDialect(student: Student, key: Buffer, among: readonly Dialect[]): Dialect {
  const digest = createHmac("sha256", key)
    .update(`dialect ${studentKey(student)}`)
    .digest();
  return among[Number(digest.readBigUInt64BE(0) % BigInt(among.length))];
}

/** Returns the roster's team columns, to be copied to the output. Each has one cell per student. */
function teamColumnsOf({ labTeams, students, grouping }: Roster): readonly UnreadColumn[] {
  if (labTeams.length > 0) return labTeams;
  const cells = students.map(({ team }) => team);
  return cells.some(Boolean) ? [{ name: grouping === "groups" ? "group" : "team", cells }] : [];
}

/** A cell such as `+3 days` or `-` would be escaped like a spreadsheet formula, and the grader would misread it. */
function withoutSign(text: string): string {
  return text.replace(/^\+/, "").replace(/^-+$/, "none");
}

export function dialects({ roster: file, salt: typed, among }: DialectsOptions): number {
  const chosen = among === undefined ? all : among.split(",").map((name) => dialectNamed(name.trim()));
  const salt = findOrCreateSalt(typed, printer);
  if (salt === undefined) throw new UsageError("The salt picks the dialects, so it can't be none.");
  const key = deriveSaltKey(salt);
  const roster = loadRoster(file, {}, printer)!;
  const { students } = roster;
  const copiedColumns = [...teamColumnsOf(roster), ...roster.unreadTimes];
  const head = ["name", "id", "login", "section", "extension", "dialect", "rule"];
  const teams = Map.groupBy(students, ({ team }) => teamKey(team));
  const rows = students.map((student, i) => {
    const { name, id, login, section, team, extension } = student;
    // The grader uses one dialect for a team's submission: that of its first member.
    const first = isNoTeam(team) ? student : teams.get(teamKey(team))![0];
    const { name: dialect, rule } = drawDialect(first, key, chosen);
    return [
      name,
      id,
      login,
      section,
      extension,
      dialect,
      rule,
      ...copiedColumns.map(({ cells }) => withoutSign(cells[i])),
    ];
  });
  printData(stringify([[...head, ...copiedColumns.map(({ name }) => name)], ...rows], { escape_formulas: true }));
  return EXIT.pass;
}
