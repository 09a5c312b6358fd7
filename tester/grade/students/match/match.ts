/** The result of matching a submission to students, and the messages that report it. */
import { unique } from "../../../base/lists";
import { counted } from "../../../base/text/counted";
import { inQuotes } from "../../roster/table/sheet";
import type { Directory, KnownStudent } from "./directory";

/** A match is exact if it has no `reasons`. */
export interface Match<T> {
  /** The students who get the grade. */
  readonly owners: readonly T[];
  /** Possible authors, who get no grade until the instructor confirms them. */
  readonly candidates: readonly T[];
  /** Why the match is a guess or why the candidates get no grade, as clauses that follow "because". */
  readonly reasons: readonly string[];
}

export const NOBODY: Match<never> = { owners: [], candidates: [], reasons: [] };

/**
 * Returns an exact match. Like the two functions below, it returns undefined for an empty list, so that the next rule
 * can run.
 */
export function exactMatch<T extends KnownStudent>(owners: readonly T[]): Match<T> | undefined {
  return owners.length === 0 ? undefined : { ...NOBODY, owners };
}

/** Returns a doubtful match: it has only candidates, so no one gets the grade until the instructor confirms one. */
export function doubt<T>(candidates: readonly T[], reason: string): Match<T> | undefined {
  return candidates.length === 0 ? undefined : { owners: [], candidates, reasons: [reason] };
}

/**
 * Returns an inexact match: the one person found gets the grade, and `reason` says why. If several are found, no one
 * gets it.
 */
export function guessedMatch<T extends KnownStudent>(found: readonly T[], reason: string): Match<T> | undefined {
  if (found.length !== 1) return doubt(found, `${headcountOf(found)} match it equally well`);
  return { owners: found, candidates: [], reasons: [reason] };
}

/** Returns a guessed match among students who have the right name. */
export function guessByName<T extends KnownStudent>(namesakes: readonly T[]): Match<T> | undefined {
  return guessedMatch(namesakes, "the name is the same");
}

export function combineMatches<T>(matches: readonly Match<T>[]): Match<T> {
  const all = <V>(of: (match: Match<T>) => readonly V[]): V[] => unique(matches.flatMap(of));
  return {
    owners: all(({ owners }) => owners),
    candidates: all(({ candidates }) => candidates),
    reasons: all(({ reasons }) => reasons),
  };
}

/** Returns a student's name, with her login or id if a classmate has the same name. */
export function labelOf(person: KnownStudent): string {
  return person.hasNamesake ? fullLabelOf(person) : nameOf(person);
}

function nameOf({ name, login, id, handles = [] }: KnownStudent): string {
  return name || login || id || (handles.at(0) ?? "");
}

/** Returns a label that distinguishes students with the same name: `Kim Lee (kl4)`. */
export function fullLabelOf(person: KnownStudent): string {
  const handle = person.login || person.id;
  return person.name === "" || handle === "" ? nameOf(person) : `${person.name} (${handle})`;
}

export function fullLabelsOf(people: readonly KnownStudent[]): string {
  return people.map(fullLabelOf).join(" and ");
}

/** Returns whether an id, a login or the instructor decided the match. */
export function isExact({ owners, reasons }: Match<unknown>): boolean {
  return owners.length > 0 && reasons.length === 0;
}

const CANDIDATES_SHOWN = 3;

/** Quotes a word for the shell. Students choose their folder names, so a name must not be able to run a command. */
export function shellWord(text: string): string {
  if (/^[\p{L}\p{N}_./:@+,=-]+$/u.test(text)) return text;
  return /["$`\\!]/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`;
}

/** Returns a sentence about a match that has candidates, followed by the options that settle it. */
export function matchInWords<T extends KnownStudent>(
  submission: string,
  { owners, candidates, reasons }: Match<T>,
  directory: Directory<T>,
): string[] {
  const advice = (people: readonly T[]): string => {
    const names = people.map((person) => directory.uniqueNameOf(person));
    const { id, login } = people[names.indexOf(undefined)] ?? {};
    if (login || id)
      return `first correct your tables, so that only one student has the ${login ? "login" : "id"} ${inQuotes(login || id!)}`;
    if (names.includes(undefined)) return "first give the students with this name an id or a login";
    return `add --match ${shellWord(`${submission}=${names.join("+")}`)}`;
  };
  const who =
    owners.length === 0 ? "nobody" : `${candidates.length > 0 ? "only " : ""}${owners.map(labelOf).join(" and ")}`;
  const others = candidates
    .slice(0, CANDIDATES_SHOWN)
    .map((person) => `If it belongs to ${labelOf(person)}, ${advice([...owners, person])}`);
  return [
    `${inQuotes(submission)} goes to ${who}, because ${reasons.join(", and ")}.`,
    ...(owners.length > 0 ? [`To confirm it, ${advice(owners)}`] : []),
    ...new Set(others),
  ];
}

/**
 * Returns a count of these people for a message. A student has two rows until the roster's is joined to the
 * gradebook's, so such rows are counted by table.
 */
export function headcountOf(found: readonly KnownStudent[]): string {
  const listings = found.map(({ listedBy = [] }) => listedBy).filter(({ length }) => length > 0);
  const enrolled = listings.filter((tables) => tables.includes("roster")).length;
  const exported = listings.filter((tables) => tables.includes("gradebook")).length;
  if (Math.max(enrolled, exported) === listings.length) return counted(found.length, "student");
  return `${counted(enrolled, "student")} on the roster and ${exported} in the gradebook`;
}
