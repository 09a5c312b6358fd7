/** Selects the ids and logins of a person that can be compared between a roster and a gradebook. */
import { normalizeHandle, mailboxOf } from "../../roster/spellings";
import type { Person } from "../../roster/table/person";

export const idsOf = ({ ids }: Person): string[] => ids.map(normalizeHandle);

export const loginsOf = ({ logins }: Person): string[] =>
  logins.map((login) => mailboxOf(login) || normalizeHandle(login));

const FULL_NAME = /^[^\d@]+[\s,][^\d@]+$/;

/**
 * Returns a person with only the identifiers that the school uses, or undefined if the row has none. A GitHub username
 * is left out, because students choose it, so it may be a classmate's login. The identifier beside it may be a number,
 * a login or her name.
 */
export function schoolIdentityOf(person: Person): Person | undefined {
  const { id, github } = person;
  // Drop the GitHub username from the logins, but only once. A second copy comes from another column, so it is the
  // school's login too.
  const logins = person.logins.filter((each, i, all) => each !== github || all.indexOf(each) !== i);
  const login = logins.at(0) ?? "";
  const ids = person.ids.filter((each) => each !== id);
  // The id column holds a full name, such as `Lovelace, Ada`, so treat it as the name.
  if (FULL_NAME.test(id) && (github !== undefined || person.name === ""))
    return { ...person, name: id, id: "", ids, login, logins, handles: [...ids, ...logins] };
  if (github === undefined) return person;
  const handles = person.handles.filter((each) => each !== github || each === id || logins.includes(each));
  if (handles.length === 0 && person.name === "") return undefined;
  // Without any other login, an id that has letters is taken for the school's login.
  const isLogin = login === "" && /\p{L}/u.test(id);
  return { ...person, handles, ...(isLogin ? { id: "", login: id, logins: [id] } : { login, logins }) };
}
