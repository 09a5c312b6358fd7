/**
 * `raftlab dialects`: derives each student's Raft dialect from the salt and adds it to the roster, which the grader
 * reads.
 */
import { createHmac } from "node:crypto";
import { stringify } from "csv-stringify/sync";
import { dialectNamed } from "../../grade/class/dialects";
import { handleOf } from "../../grade/roster/match/spellings";
import { rosterFrom } from "../../grade/roster/roster-options";
import { saltFrom } from "../../grade/salt";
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

function drawnFor(student: Student, key: Buffer, among: readonly Dialect[]): Dialect {
  const digest = createHmac("sha256", key)
    .update(`dialect ${studentKey(student)}`)
    .digest();
  return among[Number(digest.readBigUInt64BE(0) % BigInt(among.length))];
}

export function dialects({ roster: file, salt, among }: DialectsOptions): number {
  const chosen = among === undefined ? all : among.split(",").map((name) => dialectNamed(name.trim()));
  const { key } = saltFrom(salt ?? process.env.RAFTLAB_SALT, printer);
  if (key === undefined) throw new UsageError("Assigning dialects requires --salt. Create a salt with raftlab salt.");
  const { students, unreadTimes, grouping } = rosterFrom(file, {}, printer)!;
  const hasTeams = students.some(({ team }) => team !== "");
  const head = [
    "name",
    "id",
    "login",
    "section",
    "extension",
    "dialect",
    "rule",
    ...(hasTeams ? [grouping === "groups" ? "group" : "team"] : []),
  ];
  const rows = students.map((student, i) => {
    const { name, id, login, section, team, extension } = student;
    // The grader uses one dialect for a team's submission: that of its first member.
    const first = team === "" ? student : students.find((each) => handleOf(each.team) === handleOf(team))!;
    const { name: dialect, rule } = drawnFor(first, key, chosen);
    // Drop the plus sign of `+3 days`, or the cell would be escaped like a spreadsheet formula and the grader couldn't
    // read it.
    const times = unreadTimes.map(({ cells }) => cells[i].replace(/^\+/, ""));
    return [name, id, login, section, extension, dialect, rule, ...(hasTeams ? [team] : []), ...times];
  });
  printData(stringify([[...head, ...unreadTimes.map(({ name }) => name)], ...rows], { escape_formulas: true }));
  return EXIT.pass;
}
