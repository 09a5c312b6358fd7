/**
 * Helpers for the table of students in grades.json, the only record of which student a submission, a page or a
 * gradebook cell belongs to.
 *
 * If each output matched students for itself, a correction could miss one. So the roster and the gradebook are joined
 * once, into this table.
 */
import { unique } from "../../base/lists";
import { sortBy } from "../../base/sort-by";
import { aliasesOf, Directory, type StudentHistory } from "./match/directory";
import { fullLabelOf } from "./match/match";
import { NO_PERSON, type Person } from "../roster/table/person";
import { studentKey, type Student } from "../student";
import type { StudentRow } from "./row";

export const NEW_ROW: StudentRow = { key: "", listedBy: [], formerLogins: [], submissions: [] };

/** Returns what a student's last rows say about who she is. The roster comes first. */
export function personOf({ roster, gradebook }: StudentRow): Person {
  const sources = [roster, gradebook].filter((person) => person !== undefined);
  const first = (field: "name" | "canvasId" | "participant"): string =>
    sources.find((person) => person[field] !== "")?.[field] ?? "";
  const all = (field: "handles" | "ids" | "logins" | "submissionNames"): string[] =>
    unique(sources.flatMap((person) => person[field]));
  return {
    ...(sources.at(0) ?? NO_PERSON),
    name: first("name"),
    canvasId: first("canvasId"),
    participant: first("participant"),
    github: roster?.github ?? gradebook?.github,
    handles: all("handles"),
    ids: all("ids"),
    logins: all("logins"),
    submissionNames: all("submissionNames"),
  };
}

export function historyOfRow({ formerLogins, listedBy, published }: StudentRow): StudentHistory {
  const lastSubmission = published?.isWithdrawn ? undefined : published?.submission;
  return {
    formerLogins,
    listedBy,
    lastSubmission,
    lastEntry: lastSubmission && published?.entry,
    lastTeam: published?.team,
  };
}

/** Returns a function that finds who a row's student is, and whether a classmate has her name. */
export function personFinder(rows: readonly StudentRow[]): (row: StudentRow) => Person & Pick<Student, "hasNamesake"> {
  const directory = new Directory(rows.map(personOf));
  return (row) => {
    const person = personOf(row);
    return directory.byName(person.name).length > 1 ? { ...person, hasNamesake: true } : person;
  };
}

/** Returns a function that says whether a student is in the class: on the roster, or without one, in the gradebook. */
export function makeEnrollmentCheck(rows: readonly StudentRow[]): (row: StudentRow) => boolean {
  const listing = rows.some(isOnRoster) ? "roster" : "gradebook";
  return ({ listedBy }) => listedBy.includes(listing);
}

export function isOnRoster({ listedBy }: StudentRow): boolean {
  return listedBy.includes("roster");
}

export function labelOfRow(row: StudentRow): string {
  return fullLabelOf(personOf(row));
}

/** Returns the student as a grade lists her. */
export function studentOf(person: Person & Pick<Student, "key" | "hasNamesake">, submissions = 1): Student {
  const { key, name, id, login, section, hasNamesake } = person;
  const aliases = aliasesOf(person);
  return {
    name,
    id,
    login,
    section,
    ...(aliases.length > 0 && { aliases }),
    ...(hasNamesake && { hasNamesake }),
    ...(submissions > 1 && { submissions }),
    ...(key !== undefined && key !== studentKey({ name, id, login }) && { key }),
  };
}

/** Gives each new row a key, and sorts the rows. Neither depends on the order of the input. */
export function withKeys(rows: readonly StudentRow[]): StudentRow[] {
  const taken = new Set(rows.map(({ key }) => key));
  const lastNumbers = new Map<string, number>();
  const withKey = (row: StudentRow): StudentRow => {
    const stem = studentKey(personOf(row)) || "student";
    let number = lastNumbers.get(stem) ?? 1;
    const keyFor = (): string => (number === 1 ? stem : `${stem}-${number}`);
    while (taken.has(keyFor())) number++;
    lastNumbers.set(stem, number);
    taken.add(keyFor());
    return { ...row, key: keyFor() };
  };
  const added = rows.filter(({ key }) => key === "");
  const keyed = sortBy(added, (row) => JSON.stringify(personOf(row))).map(withKey);
  return sortBy([...rows.filter(({ key }) => key !== ""), ...keyed], ({ key }) => key);
}

/** Returns the rows of each submission's students. */
export function rowsBySubmission(rows: readonly StudentRow[]): Map<string, StudentRow[]> {
  const owners = new Map<string, StudentRow[]>();
  for (const row of rows) for (const { name } of row.submissions) owners.set(name, [...(owners.get(name) ?? []), row]);
  return owners;
}

/**
 * Whether an id is Moodle's participant identifier. A stored student doesn't say which table she came from, so
 * only its shape shows that.
 */
export function isParticipant(id: string): boolean {
  return /^(?:\p{L}[\p{L}\p{M}/*:.() ]{5,40}|\p{Lo}{2,6}) ?\d+$/u.test(id);
}

/** Returns as much of a person as a stored student has. */
export function personFrom({ name, id, login, section, aliases = [] }: Student): Person {
  const participant = [id, ...aliases].find((each) => isParticipant(each) && /\W/.test(each)) ?? "";
  return {
    ...NO_PERSON,
    name,
    id,
    login,
    section,
    handles: [id, login, ...aliases].filter(Boolean),
    ids: id === "" || id === participant ? [] : [id],
    logins: login === "" ? [] : [login],
    participant,
  };
}
