/** Reads the person in a row of a roster or a gradebook. */
import { handleOf } from "../match/spellings";
import { keyOf, type Meaning } from "./columns";
import type { Row } from "./sheet";
import type { Column, Table } from "./table";

/** A field is empty if the table doesn't have it. */
export interface Person {
  name: string;
  id: string;
  login: string;
  section: string;
  team: string;
  /** All of the person's ids, logins and email addresses. */
  handles: readonly string[];
  /** The ids that may also appear in another table. Excludes Canvas's and Moodle's internal numbers. */
  ids: readonly string[];
  logins: readonly string[];
  /** The one of `logins` that is a GitHub username. */
  github?: string | undefined;
  /** The number that Canvas puts in file names. */
  canvasId: string;
  /** Moodle's identifier, such as `Participant 40213`, in any language. */
  participant: string;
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

export const PERSONAL: readonly Meaning[] = ["name", "first", "last", "id", "login", "section", "team", "submission"];

/**
 * Matches a word and a number, such as `Participant 40213`. The word has a minimum length, so that student ids don't
 * match.
 */
export const PARTICIPANT = /^(?:\p{L}[\p{L}\p{M}/*:.() ]{5,40}|\p{Lo}{2,6}) ?\d+$/u;

export function isParticipant(id: string): boolean {
  return PARTICIPANT.test(id);
}

/** Matches Canvas's special rows: the maximum points, and the test student. */
const NOBODY = /^(points possible|student, test)$/i;
/** Canvas's test student, in a gradebook with separate columns for first and last names. */
const TEST_STUDENT = "Test Student";

/** Matches the ways in which people and Moodle write that a student has no team. */
const NO_TEAM =
  /^([-–—?]*|n\/?a|none|null|nan|false|no|tb[ad]|solo|alone|individual|unassigned|(no|default) (team|group)s?|(not a )?member of .*|keine( gruppe)?|standardgruppe|groupe par défaut|grupo por defecto)$/i;

/**
 * Ignores the slips of typing one name in several rows. Other punctuation counts, because `C++` and `C#` may be two
 * teams.
 */
export function teamKey(team: string): string {
  return handleOf(team.normalize("NFKC").replace(/\s|\.$/g, ""));
}

export function isNoTeam(team: string): boolean {
  return NO_TEAM.test(team.replace(/\.$/, ""));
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

function canvasIdIn(table: Table, row: Row): string {
  const named = (key: string): Column | undefined => table.columnsOf("id").find(({ name }) => keyOf(name) === key);
  // A TA's export may lack the SIS columns.
  const isGradebook = table.columnsOf("login").some(({ name }) => keyOf(name) === "sisloginid") || table.hasPointsRow;
  const column = isGradebook ? named("id") : named("canvasuserid");
  return column === undefined ? "" : table.text(row, column);
}

/** Returns undefined if the row isn't a person. @throws RowError */
export function personIn(table: Table, row: Row): Person | undefined {
  const all = (meaning: Meaning): string[] =>
    table
      .columnsOf(meaning)
      .map((column) => handleIn(table, row, column))
      .filter(Boolean);
  const name = nameIn(table, row);
  const ids = all("id");
  const logins = all("login");
  const handles = [...ids, ...logins];
  if (name === "" ? handles.length === 0 : NOBODY.test(name)) return undefined;
  const canvasId = canvasIdIn(table, row);
  if (name === TEST_STUDENT && canvasId !== "") return undefined;
  const group = table.value(row, "team");
  const sure = teamColumns(table);
  const team = sure.length === 0 ? group : table.valueIn(row, sure);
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
    ids: ids.filter((id) => id !== canvasId && !isParticipant(id)),
    logins,
    canvasId,
    participant: ids.find(isParticipant) ?? "",
    submissionNames: all("submission"),
    ...(github !== "" && { github }),
  };
}
