/**
 * Indexes the people of one table by id, login, email address, name and team, for matching against rosters, gradebooks,
 * adjustments and typed names. A handle is any id, login or email address.
 *
 * Students share names, and a platform's number may be another student's id. Silently taking the first rule that fits
 * would give the folder `mary-ann` to the login `ann`. So all lookups go through the code in students/match/, and the
 * command lists every inexact match with its reasons.
 *
 * A match by a whole name gives the grade, as a guess, because downloads from Canvas and Moodle often share nothing
 * else with a roster.
 */
import { unique } from "../../../base/lists";
import { plainSpellingsOf } from "../../../base/text/plain-spellings";
import type { Student } from "../../student";
import type { Person } from "../../roster/table/person";
import { participantNumberOf } from "../../platforms/platform";
import {
  normalizeHandle,
  mailboxOf,
  keepAlphanumerics,
  normalizeTeamName,
  rotationsOf,
  wordsOf,
} from "../../roster/spellings";

/** What a graded folder remembers about a student. */
export interface StudentHistory {
  formerLogins: readonly string[];
  /** The tables that list the student. If none does, the id and the login may be someone else's by now. */
  listedBy: readonly ("roster" | "gradebook")[];
  /** The submission of the student's published grade. */
  lastSubmission: string | undefined;
  /** Its folder in Gradescope's export. */
  lastEntry: string | undefined;
  /** The student's team when that grade was published. */
  lastTeam: string | undefined;
}

/** A student from a roster has all of these fields. One from a grade has only name, id, login and aliases. */
export type KnownStudent = Pick<Student, "name" | "id" | "login" | "aliases" | "key" | "hasNamesake"> &
  Partial<Person & StudentHistory & Record<"exportedTeam" | "formerTeam", string | undefined>>;

/** The limit on people with the same name. Each submission is compared with all of them, so this bounds the work. */
const NAMESAKES_MAX = 50;

/**
 * Returns a function that finds people by a key. Each index is built on first use, as most classes need only one index.
 */
function lazyIndex<T>(
  people: readonly T[],
  keysOf: (person: T) => readonly string[],
  keyFor: (text: string) => string,
  maxPerKey = Infinity,
): (text: string) => readonly T[] {
  let lists: Map<string, T[]> | undefined;
  const build = (): Map<string, T[]> => {
    const all = new Map<string, T[]>();
    for (const person of people)
      for (const key of keysOf(person)) {
        const list = all.get(key);
        if (list === undefined) all.set(key, [person]);
        else if (list.at(-1) !== person && list.length < maxPerKey) list.push(person);
      }
    all.delete("");
    return all;
  };
  return (text) => (text === "" ? [] : ((lists ??= build()).get(keyFor(text)) ?? []));
}

function hasLeft({ listedBy }: KnownStudent): boolean {
  return listedBy?.length === 0;
}

function handlesOf({ id, login, aliases = [], handles = [id, login, ...aliases] }: KnownStudent): readonly string[] {
  return handles;
}

/** Returns what identifies a person besides the name, the id and the login. */
export function aliasesOf(person: KnownStudent): string[] {
  const all = person.aliases ?? handlesOf(person);
  return all.filter((each) => !["", person.id, person.login].includes(each));
}

export class Directory<T extends KnownStudent> {
  /**
   * Finds people by any id, login or email address. Several may match, as one student's id can be another's Canvas
   * number. A former holder is found only if there is no present one.
   */
  readonly byHandle;
  readonly byMailbox;
  readonly byUserNumber;
  readonly byParticipant;
  /** Finds people by the platform's name for their submission. */
  readonly bySubmission;
  readonly byWord;
  readonly hasUserNumbers: boolean;
  private readonly bySpelling;
  private readonly byPlainSpelling;
  private readonly byTeam;

  constructor(people: readonly T[]) {
    const handles = (person: T): string[] => [...handlesOf(person), participantNumberOf(person)].filter(Boolean);
    const former = (person: T): string[] => [
      ...(person.formerLogins ?? []),
      ...(hasLeft(person) ? handles(person) : []),
    ];
    const byPresent = lazyIndex(
      people,
      (person) => (hasLeft(person) ? [] : handles(person).map(normalizeHandle)),
      normalizeHandle,
    );
    const byFormer = lazyIndex(people, (person) => former(person).map(normalizeHandle), normalizeHandle);
    this.byHandle = (text: string): readonly T[] => (byPresent(text).length > 0 ? byPresent(text) : byFormer(text));
    const mailboxes = (person: T): string[] => [...handlesOf(person), ...former(person)].map(mailboxOf);
    this.byMailbox = lazyIndex(people, mailboxes, normalizeHandle, NAMESAKES_MAX);
    this.byUserNumber = lazyIndex(people, ({ canvasId = "" }) => [normalizeHandle(canvasId)], normalizeHandle);
    this.byParticipant = lazyIndex(
      people,
      ({ participant }) => (participant ? [keepAlphanumerics(participant)] : []),
      keepAlphanumerics,
    );
    this.bySubmission = lazyIndex(
      people,
      ({ submissionNames = [] }) => submissionNames.map(normalizeHandle),
      normalizeHandle,
    );
    this.bySpelling = lazyIndex(people, ({ name }) => rotationsOf(name), keepAlphanumerics, NAMESAKES_MAX);
    this.byPlainSpelling = lazyIndex(
      people,
      ({ name }) => plainSpellingsOf(name).flatMap(rotationsOf),
      keepAlphanumerics,
      NAMESAKES_MAX,
    );
    this.byWord = lazyIndex(people, ({ name }) => wordsOf(name), String);
    this.byTeam = lazyIndex(people, ({ team }) => (team ? [normalizeTeamName(team)] : []), normalizeTeamName);
    this.hasUserNumbers = people.some(({ canvasId }) => canvasId);
  }

  /** Finds people by name. Accents that match exactly tell students apart, but missing ones never do. */
  byName(name: string): readonly T[] {
    const found = [...this.bySpelling(name), ...this.byPlainSpelling(name)];
    return unique(found.length > 0 ? found : plainSpellingsOf(name).flatMap(this.byPlainSpelling));
  }

  /** Returns everyone whom a typed text could mean: as an id, a login, a full name or the start of an email address. */
  lookUp(text: string): readonly T[] {
    return unique([...this.byHandle(text), ...this.byName(text), ...this.byMailbox(text)]);
  }

  /** Returns a string for which {@link lookUp} finds only this person, if the table has one. */
  uniqueNameOf(person: T): string | undefined {
    const isUnique = (text: string): boolean =>
      this.lookUp(text).length === 1 && this.lookUp(text)[0] === person && !this.isOtherTeam(text, person);
    return [person.login, ...handlesOf(person), person.name].find(isUnique);
  }

  /**
   * Returns the rows that may be this same student in the other table (roster or gradebook). This applies if only one
   * table lists her: it finds the people whom only the other table lists, and whose login is her GitHub username.
   */
  twinsOf({ github = "", listedBy: own = [] }: T): readonly T[] {
    const holders = own.length === 1 ? new Set([...this.byHandle(github), ...this.byMailbox(github)]) : [];
    return [...holders].filter(({ listedBy = [] }) => listedBy.length === 1 && listedBy[0] !== own[0]);
  }

  /** Whether the text names a team that this person isn't on. */
  isOtherTeam(text: string, person: T): boolean {
    const team = this.team(text);
    return team.length > 0 && !team.includes(person);
  }

  /** Returns a team's members. If several teams have similar names, only an exact match counts. */
  team(name: string): readonly T[] {
    const members = this.byTeam(name);
    const spelling = ({ team = "" }: T): string => normalizeHandle(team);
    if (new Set(members.map(spelling)).size === 1) return members;
    return members.filter((member) => spelling(member) === normalizeHandle(name));
  }
}
