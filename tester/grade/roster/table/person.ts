/** Reads the person in a row of a roster or a gradebook. */
import { normalizeHandle } from "../spellings";
import { keyOf, type Meaning } from "./columns";
import { NO_ACCOUNT, type Account } from "../../platforms/platform";
import type { Row } from "./sheet";
import type { Column, Table } from "./table";

/** A field is empty if the table doesn't have it. */
export interface Person extends Account {
  name: string;
  id: string;
  login: string;
  section: string;
  team: string;
  /** All of the person's ids, logins and email addresses. */
  handles: readonly string[];
  /** The ids that may also appear in another table. Excludes a platform's internal numbers. */
  ids: readonly string[];
  logins: readonly string[];
  /** The one of `logins` that is a GitHub username. */
  github?: string | undefined;
  /** The platform's names for this person's submission. */
  submissionNames: readonly string[];
}

export const NO_PERSON: Person = {
  name: "",
  id: "",
  login: "",
  section: "",
  team: "",
  handles: [],
  ids: [],
  logins: [],
  canvasId: "",
  participant: "",
  submissionNames: [],
};

/** Returns only the fields of a person, in a fixed order. */
export function asPerson(person: Person): Person {
  const { name, id, login, section, team, handles, ids, logins, canvasId, participant, submissionNames } = person;
  const github = person.github && { github: person.github };
  return { name, id, login, section, team, handles, ids, logins, canvasId, participant, submissionNames, ...github };
}

/** The meanings of the columns that describe a person. */
export const PERSONAL: readonly Meaning[] = ["name", "first", "last", "id", "login", "section", "team", "submission"];

/** The cells that say that a student has no team, as people and Moodle write them. Any other cell names a team. */
const NO_TEAM = new Set(
  `n/a, none, no, tba, tbd, solo, alone, individual, unassigned, no team, no group, no groups, no partner, default team,
  default group, not a member of any group, member of more than one group, keine, keine gruppe, standardgruppe,
  groupe par défaut, grupo por defecto`
    .split(",")
    .map(keyOf),
);

/**
 * Normalizes a team's name, ignoring the differences in case and spacing that come from typing it in several rows.
 * Other punctuation counts, because `C++` and `C#` may be two teams.
 */
export function teamKey(team: string): string {
  return normalizeHandle(team.normalize("NFKC").replace(/\s|\.$/g, ""));
}

export function isNoTeam(team: string): boolean {
  // Moodle appends ", so unable to make submissions".
  return /^[-–—?.]*$/.test(team) || NO_TEAM.has(keyOf(team.replace(/, so unable .*/, "")));
}

/** Returns the columns that surely list teams. A column such as "Group" may list tutorials instead. */
export function teamColumns(table: Table): Column[] {
  return table.columnsOf("team").filter(({ name }) => /team|equip/.test(keyOf(name)));
}

/** Returns the full name. In some languages, the "Name" column holds only the first or the last name. */
function nameIn(table: Table, row: Row): string {
  const [name, first, last] = (["name", "first", "last"] as const).map((meaning) => table.value(row, meaning));
  if (name === "") return `${first} ${last}`.trim();
  const [hasFirst, hasLast] = (["first", "last"] as const).map((meaning) => table.columnsOf(meaning).length > 0);
  if (hasFirst === hasLast || name.includes(first || last)) return name;
  return `${first} ${name} ${last}`.trim();
}

function handleIn(table: Table, row: Row, column: Column): string {
  const text = table.text(row, column);
  if (/^\d[.,]\d+E\+\d+$/i.test(text))
    throw table.errorAt(
      row,
      column,
      "has lost digits in a spreadsheet: format the column as text, and enter the values again",
    );
  return text;
}

/** Returns undefined for a row that the platform adds to the students. */
export function accountOf(table: Table, row: Row, name: string): Account | undefined {
  const read = table.platform.table?.accountIn;
  return read === undefined ? NO_ACCOUNT : read(table, row, name);
}

/** Returns undefined if the row isn't a person. @throws RowError */
export function parsePerson(table: Table, row: Row): Person | undefined {
  const all = (meaning: Meaning): string[] =>
    table
      .columnsOf(meaning)
      .map((column) => handleIn(table, row, column))
      .filter(Boolean);
  const name = nameIn(table, row);
  const ids = all("id");
  const logins = all("login");
  const handles = [...ids, ...logins];
  const account = accountOf(table, row, name);
  if (account === undefined || (name === "" && handles.length === 0)) return undefined;
  const { canvasId, participant } = account;
  const group = table.value(row, "team");
  const certainTeamColumns = teamColumns(table);
  const team = certainTeamColumns.length === 0 ? group : table.valueIn(row, certainTeamColumns);
  const github = table.valueIn(
    row,
    table.columnsOf("login").filter((column) => keyOf(column.name).includes("github")),
  );
  return {
    name,
    id: table.value(row, "id").replace(/^(\d+)\.0$/, "$1"),
    login: table.value(row, "login"),
    section: table.value(row, "section") || group,
    team,
    handles,
    ids: ids.filter((id) => id !== canvasId && id !== participant),
    logins,
    canvasId,
    participant,
    submissionNames: all("submission"),
    ...(github !== "" && { github }),
  };
}
