/**
 * Finds a student from one table in another: for the table of students, and for the authors that Gradescope lists.
 */
import type { Directory, KnownStudent } from "./directory";
import { doubt, exactMatch, guessedMatch, guessByName, labelOf, NOBODY, type Match } from "./match";
import { normalizeHandle, isSameName, mailboxOf, mayBeSamePerson, wordsOf } from "../../roster/spellings";

/** Schools number the accounts of namesakes: `wli1` and `wli2@example.edu`. */
function differInDigits(...logins: [string, string]): boolean {
  const [one, other] = logins.map((login) => mailboxOf(login) || normalizeHandle(login));
  return one !== other && one.replace(/\d/g, "") === other.replace(/\d/g, "");
}

/** Returns the fields in which two records conflict: `id`, `login`, both or neither. */
function findConflictingFields(
  { id, login, participant }: KnownStudent,
  { ids = [], logins = [], github }: KnownStudent,
): string[] {
  const differs = (own: string, others: readonly string[]): boolean =>
    own !== "" && others.length > 0 && !others.some((other) => normalizeHandle(other) === normalizeHandle(own));
  // Compare like with like: not an email address with a plain login, and not a platform's user number with an id.
  const isAlike = (other: string): boolean =>
    other.includes("@") === login.includes("@") || (other !== github && differInDigits(login, other));
  const alike = logins.filter(isAlike);
  return [...(id !== participant && differs(id, ids) ? ["id"] : []), ...(differs(login, alike) ? ["login"] : [])];
}

/** Matches by id or login first. A matching name doesn't count if the id or the login differs. */
export function findSameStudent<T extends KnownStudent>(directory: Directory<T>, student: KnownStudent): Match<T> {
  return byIdOrLogin(directory, student) ?? byLikeness(directory, student) ?? NOBODY;
}

/** Returns a doubt if an author's id is one student's, and her email address another's. Her name doesn't settle it. */
export function findIdLoginConflict<T extends KnownStudent>(
  directory: Directory<T>,
  { id, login }: KnownStudent,
): Match<T> | undefined {
  const withId = directory
    .byHandle(id)
    .filter(({ ids = [] }) => ids.some((each) => normalizeHandle(each) === normalizeHandle(id)));
  const holders = [directory.byHandle(login), directory.byHandle(mailboxOf(login)), directory.byMailbox(login)];
  const withLogin = holders.find(({ length }) => length > 0) ?? [];
  if (withId.length === 0 || withLogin.length === 0 || withId.some((each) => withLogin.includes(each)))
    return undefined;
  return doubt([...withLogin, ...withId], "its id and its login belong to different students");
}

/**
 * Matches by login, or else by id, and checks the result against the name. It returns a doubt if the login and the id
 * point to different students, and undefined if neither finds anyone.
 */
function byIdOrLogin<T extends KnownStudent>(directory: Directory<T>, student: KnownStudent): Match<T> | undefined {
  const { name, id, login, logins = [], participant } = student;
  const isNamesake = (person: T): boolean => isSameName(name, person.name);
  const isOwnId = ({ ids = [] }: T): boolean => ids.some((each) => normalizeHandle(each) === normalizeHandle(id));
  // The number alone isn't enough, because one student's Canvas or Moodle number may equal another student's id.
  const numbered = directory
    .byHandle(id)
    .filter((person) => isOwnId(person) || id === participant || mayBeSamePerson(name, person.name));
  const withId = numbered.some(isNamesake) ? numbered.filter(isNamesake) : numbered;
  const withLogin = [login, ...logins].map(directory.byHandle).find(({ length }) => length > 0) ?? [];
  if (withLogin.length === 1 && !isNamesake(withLogin[0]) && !withId.includes(withLogin[0]) && withId.some(isOwnId))
    return doubt([...withLogin, ...withId], "its id and its login belong to different students");
  const [matchedField, found] = withLogin.length > 0 ? ["login", withLogin] : ["id", withId];
  return found.length === 1 ? confirmByName(directory, student, found[0], matchedField) : guessedMatch(found, "");
}

/**
 * Checks a match by id or login against the name.
 *
 * @param matchedField the field in which the two agree
 */
function confirmByName<T extends KnownStudent>(
  directory: Directory<T>,
  student: KnownStudent,
  person: T,
  matchedField: string,
): Match<T> | undefined {
  const { name } = student;
  if (isSameName(name, person.name) || name === "" || person.name === "") return exactMatch([person]);
  const namesakes = mayBeSamePerson(name, person.name) ? [] : directory.byName(name);
  if (namesakes.length > 0)
    return doubt([person, ...namesakes], `its ${matchedField} and its name belong to different students`);
  if (!mayBeSamePerson(name, person.name) && findConflictingFields(student, person).length > 0)
    return doubt([person], `${labelOf(person)} has the same ${matchedField}, but nothing else matches`);
  return guessedMatch([person], `the ${matchedField} is the same, although the name differs`);
}

/**
 * Guesses when no id or login matches: first by the part of an email address before the `@`, then by name. A person
 * whose id or login conflicts is only a candidate.
 */
function byLikeness<T extends KnownStudent>(directory: Directory<T>, student: KnownStudent): Match<T> | undefined {
  const { name, login } = student;
  const namesakes = directory.byName(name);
  const byEmailStart = [...directory.byMailbox(login), ...directory.byHandle(mailboxOf(login))];
  const fitting = (people: readonly T[]): T[] =>
    people.filter((person) => findConflictingFields(student, person).length === 0);
  // A name such as Alan is no further evidence for the login `alan`.
  const rest = wordsOf(name)
    .filter((word) => word !== normalizeHandle(mailboxOf(login) || login))
    .join(" ");
  const describeConflict = (person: T): string =>
    `${labelOf(person)} has the same name but a different ${findConflictingFields(student, person).join(" and ")}`;
  return (
    guessedMatch(
      fitting(byEmailStart).filter((person) => mayBeSamePerson(rest || name, person.name)),
      "the login is the start of the email address",
    ) ??
    guessByName(fitting(namesakes)) ??
    (namesakes.length > 0 ? doubt(namesakes, describeConflict(namesakes[0])) : undefined) ??
    doubt(byEmailStart, "only the start of the email address is the same")
  );
}
