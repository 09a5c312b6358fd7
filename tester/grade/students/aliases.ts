/** Says which aliases of a roster's row can be compared with the gradebook's, and checks that they agree. */
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { Directory } from "../roster/match/directory";
import { fullLabelOf, fullLabelsOf } from "../roster/match/match";
import { handleOf, mailboxOf } from "../roster/match/spellings";
import type { Person } from "../roster/table/person";

export const idsOf = ({ ids }: Person): string[] => ids.map(handleOf);

export const loginsOf = ({ logins }: Person): string[] => logins.map((login) => mailboxOf(login) || handleOf(login));

const FULL_NAME = /^[^\d@]+[\s,][^\d@]+$/;

/**
 * Returns a person as her school knows her, or undefined if her row doesn't say. She chose her GitHub username herself,
 * so it may be a classmate's login. The identifier beside it may be a number, a login or her name.
 */
export function atSchool(person: Person): Person | undefined {
  const { id, github } = person;
  const logins = person.logins.filter((each, i, all) => each !== github || all.indexOf(each) !== i);
  const login = logins.at(0) ?? "";
  const ids = person.ids.filter((each) => each !== id);
  if (FULL_NAME.test(id) && (github !== undefined || person.name === ""))
    return { ...person, name: id, id: "", ids, login, logins, handles: [...ids, ...logins] };
  if (github === undefined) return person;
  const handles = person.handles.filter((each) => each !== github || each === id || logins.includes(each));
  if (handles.length === 0 && person.name === "") return undefined;
  const isLogin = login === "" && /\p{L}/u.test(id);
  return { ...person, handles, ...(isLogin ? { id: "", login: id, logins: [id] } : { login, logins }) };
}

/** A name decides between an id and a login that disagree, unless it fits both. @throws UsageError in that case */
export function checkAliases(roster: readonly Person[] = [], entries: readonly { compared: Person }[] = []): void {
  const directory = new Directory(entries.flatMap(({ compared }) => atSchool(compared) ?? []));
  const lines = roster
    .flatMap((each) => atSchool(each) ?? [])
    .flatMap((student) => {
      const [byId, byLogin] = [idsOf, loginsOf].map((valuesOf) =>
        directory.byName(student.name).filter((row) => valuesOf(row).some((each) => valuesOf(student).includes(each))),
      );
      if (byId.length === 0 || byLogin.length === 0 || byId.some((row) => byLogin.includes(row))) return [];
      return `The roster gives ${fullLabelOf(student)} the id that the gradebook gives ${fullLabelsOf(byId)}.`;
    });
  if (lines.length > 0)
    throw new UsageError(
      [...lines.sort().map(shownLine), "Correct the ids or the logins, and grade the class again."].join("\n"),
    );
}
