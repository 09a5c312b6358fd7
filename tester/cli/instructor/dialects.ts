/** A dialect of Raft for each student: drawn with the salt, and kept in the roster, where the grader finds it. */
import { createHmac } from "node:crypto";
import { stringify } from "csv-stringify/sync";
import type { Candidate } from "../../grade/execute/grader";
import type { HandedIn } from "../../grade/intake/handed-in";
import { studentKey, type Roster, type Student } from "../../grade/roster/roster";
import { dialects as all } from "../../protocols/protocols";
import type { Dialect } from "../../protocols/raft/dialects/dialect";
import { EXIT } from "../../run/outcome";
import { rosterFrom } from "../../grade/roster/roster-options";
import { saltKeyFrom } from "./salt";
import { printData } from "../say";
import { nearest, UsageError } from "../../base/usage-error";

/** Options of `raftlab dialects`, as typed. */
export interface DialectsOptions {
  roster: string;
  salt?: string;
  among?: string;
}

/** @throws UsageError */
function dialectNamed(name: string): Dialect {
  const found = all.find((each) => each.name === name);
  if (found !== undefined) return found;
  const names = all.map((each) => each.name);
  throw new UsageError(`There is no dialect "${name}". Did you mean ${nearest(name, names)}?`);
}

function drawnFor(student: Student, key: Buffer, among: readonly Dialect[]): Dialect {
  const digest = createHmac("sha256", key)
    .update(`dialect ${studentKey(student)}`)
    .digest();
  return among[Number(digest.readBigUInt64BE(0) % BigInt(among.length))];
}

/** `raftlab dialects --roster CSV`: prints the roster with a dialect for each student. @returns the exit code */
export function dialects({ roster: file, salt, among }: DialectsOptions): number {
  const chosen = among === undefined ? all : among.split(",").map((name) => dialectNamed(name.trim()));
  const key = saltKeyFrom(salt ?? process.env.RAFTLAB_SALT);
  if (key === undefined) throw new UsageError("Dialects are drawn with --salt. See raftlab salt.");
  const { students } = rosterFrom(file, { dueMs: undefined, percentADay: 0 })!;
  const hasTeams = students.some(({ team }) => team !== "");
  const rows = students.map((student) => {
    const { name, id, login, section, team, extension } = student;
    const { name: dialect, rule } = drawnFor(student, key, chosen);
    return { name, id, login, section, extension, dialect, rule, ...(hasTeams && { team }) };
  });
  printData(stringify(rows, { header: true, escape_formulas: true }));
  return EXIT.pass;
}

/**
 * Returns the submissions, each with the dialect that the roster gives its student. In a team, the first member's counts.
 * @param held what the download says about whose they are
 */
export function withDialects(
  candidates: readonly Candidate[],
  roster: Roster | undefined,
  held: readonly HandedIn[] = [],
): readonly Candidate[] {
  if (roster === undefined) return candidates;
  const clues = new Map(held.map((each) => [each.name, each]));
  return candidates.map((candidate) => {
    const name = roster
      .ownersOf(candidate.name, clues.get(candidate.name))
      .find(({ dialect }) => dialect !== "")?.dialect;
    return name === undefined || name === "raft" ? candidate : { ...candidate, dialect: dialectNamed(name).name };
  });
}
