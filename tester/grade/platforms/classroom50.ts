/** The adapter for Classroom 50's tables of scores. `formats/classroom50.ts` writes the results of its autograder. */
import { groupsBy } from "../../base/lists";
import { normalizeHandle } from "../roster/spellings";
import { keyOf, type Column } from "../roster/table/columns";
import type { Cell, Row, TableSheet } from "../roster/table/sheet";
import type { PlatformTable, Platform } from "./platform";

const RENAMED: Partial<Record<string, string>> = {
  username: "GitHub username",
  usernames: "GitHub username",
  datetime: "submitted at",
  submissiontag: "tag",
};

/** Captures the commit at the end of a link or of a tag. */
const COMMIT = /(?:\/commit\/|\.\.\.|Z-)([0-9a-f]{7,})(?=\s|$)/;

const cellOf = (text: string): Cell => ({ text, quoted: false });

/**
 * Turns Classroom 50's exports of scores into a roster (its wiki, "Score exports"). The web page's has a row for each
 * repository, and that of `gh teacher download` has one for each attempt of each student.
 */
function isScoreExport({ columns }: PlatformTable): boolean {
  const has = (...requiredKeys: string[]): boolean =>
    requiredKeys.every((key) => columns.some(({ name }) => keyOf(name) === key));
  return has("usernames", "submittedat") || has("username", "datetime", "submissiontag");
}

/** Returns undefined for any other table. Columns that an instructor has added stay. */
function scoresAsRoster(table: PlatformTable): TableSheet | undefined {
  if (!isScoreExport(table)) return undefined;
  const keys = table.columns.map(({ name }) => keyOf(name));
  const textIn = (row: Row, ...columnKeys: string[]): string =>
    table.columns.flatMap((column, i) => (columnKeys.includes(keys[i]) ? table.peek(row, column) : [])).join(" ");
  const attempts = table.rows.flatMap((row) => {
    const logins = textIn(row, "username", "usernames").split(/[,;\s]+/);
    const links = textIn(row, "commit", "review", "release", "reviewurl");
    const repository = /\/\/[^/]+\/[^/]+\/([^/\s]+)/.exec(links)?.[1] ?? "";
    const push = textIn(row, "submittedby") && textIn(row, "datetime", "submissiontag", "submittedby");
    const timeMs = Date.parse(textIn(row, "datetime", "submittedat")) || 0;
    return logins.map((login, i) => ({
      row,
      login,
      isFirst: i === 0,
      repository,
      // Students with the same `work` are a team. It is the repository and the time, or else the push, or else the row
      // itself.
      work: repository ? `${repository} ${timeMs}` : push || row,
      timeMs,
    }));
  });
  // A student's newest attempt wins. If the times are unreadable, her top row wins, because the file lists the newest
  // attempt first.
  const byTime = attempts.reverse().sort((a, b) => a.timeMs - b.timeMs);
  const newest = new Map(byTime.map((each) => [normalizeHandle(each.login) || each.row, each]));
  const teams = groupsBy(newest.values(), ({ work }) => work);
  const rows = teams.flatMap((members) => {
    const logins = members.map(({ login }) => login).sort();
    return members.map(({ row, login, isFirst, repository }) => {
      const own = keys.map((key, i) => {
        if (key.startsWith("username")) return cellOf(login);
        // A team's row has only its first member's name.
        return /^(first|last)?name$/.test(key) && !isFirst ? cellOf("") : (row.cells.at(i) ?? cellOf(""));
      });
      const commit = COMMIT.exec(textIn(row, "commit", "review", "reviewurl", "submissiontag"))?.[1] ?? "";
      const team = logins.length > 1 ? logins.join("+") : "";
      return { ...row, cells: [...own, ...[repository, team, commit].map(cellOf)] };
    });
  });
  const names = [
    ...table.columns.map(({ name }, i) => RENAMED[keys[i]] ?? name),
    "student repository name",
    "team name",
    "submitted commit",
  ];
  const header = { ...table.header, cells: names.map(cellOf) };
  return { ...table.sheet, rows: [header, ...rows.sort((a, b) => a.number - b.number)] };
}

function flagColumns({ columns }: PlatformTable): Column[] {
  const hasScores = columns.some(({ name }) => /^max.?score$/i.test(name));
  return columns.filter(({ name }) => hasScores && /^late$/i.test(name));
}

/**
 * The adapter for the course platform Classroom 50, which reads its tables of scores. `formats/classroom50.ts` writes
 * the results of its autograder.
 */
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
