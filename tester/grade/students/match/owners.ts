/**
 * Finds the students who own a submission, from its name, such as `lovelaceada_12345` or `raft-labs-ada`. Only an id or
 * a login is certain. Anything else is a guess, which gives the grade but is reported, or a doubt, which gives no grade
 * until the instructor confirms it.
 *
 * A match has `owners`, who get the grade, and `candidates`, who don't yet. `exactMatch`, `guessedMatch` and `doubt`
 * return undefined for an empty list, so the rules are chained with `??`. A handle is any id, login or email address. A
 * user number is a platform's permanent number for a student, as in Canvas. A participant number holds for one
 * assignment only, as in Moodle.
 */
import { groupsBy, unique } from "../../../base/lists";
import { isAssignmentName, TEAM_SEPARATOR } from "../../submission-names";
import type { AuthorInfo } from "../../intake/author-info";
import { accountIn } from "../../platforms/platforms";
import { participantNumberOf } from "../../platforms/platform";
import type { Directory, KnownStudent } from "./directory";
import {
  doubt,
  exactMatch,
  fullLabelOf,
  fullLabelsOf,
  guessedMatch,
  guessByName,
  isExact,
  labelOf,
  NOBODY,
  combineMatches,
  type Match,
} from "./match";
import { findSameStudent, findIdLoginConflict } from "./same-student";
import { normalizeHandle, isSameName, mayBeSamePerson, normalizeTeamName, wordsOf } from "../../roster/spellings";
import { isNoTeam } from "../../roster/table/person";

/** Matches what GitHub Classroom, a browser or a person appends to the name of a second copy. */
const COPY_SUFFIX = /( ?\(\d+\)|[-_ ]+(v?\d\d?|copy|new|final|late|main|master))$/i;

/**
 * Returns the students whom a submission belongs to, or may belong to.
 *
 * @param authorInfo additional information from the download and from the instructor
 */
export function matchSubmission<T extends KnownStudent>(
  directory: Directory<T>,
  submission: string,
  authorInfo: AuthorInfo = {},
): Match<T> {
  if (authorInfo.confirmed !== undefined) return exactMatch(confirmedOwners(directory, authorInfo.confirmed)) ?? NOBODY;
  const match = matchByNames(directory, submission, authorInfo);
  const finder = new OwnerFinder(directory, submission, authorInfo);
  const all = [match, ...(authorInfo.earlierNames ?? []).map((name) => finder.matchName(name))];
  // If the user's number is known, a doubt can only come from a team's name, and the user's other uploads can't resolve
  // it.
  const isNumbered = authorInfo.platform?.names?.number === "user" && directory.hasUserNumbers;
  const objection = all.find(({ candidates }) => isNumbered && candidates.length > 0);
  if (objection !== undefined) return objection;
  if (match.owners.length > 0) return doubtAboutRows(directory, match) ?? match;
  return all.find(({ owners }) => owners.length > 0) ?? match;
}

/**
 * Returns a doubt if an owner may be listed twice: once in the roster and once in the gradebook, in rows that only a
 * GitHub username connects. If she already has a published grade, a row with a different name raises no doubt.
 */
function doubtAboutRows<T extends KnownStudent>(directory: Directory<T>, { owners }: Match<T>): Match<T> | undefined {
  const candidates = owners.flatMap((owner) => {
    const twins = directory
      .twinsOf(owner)
      .filter(({ name }) => !owner.lastSubmission || mayBeSamePerson(name, owner.name));
    return twins.length === 0 ? [] : [...twins, owner];
  });
  return doubt(candidates, "a GitHub username in one table is a login in the other, but nothing else joins those rows");
}

function matchByNames<T extends KnownStudent>(
  directory: Directory<T>,
  submission: string,
  authorInfo: AuthorInfo,
): Match<T> {
  const finder = new OwnerFinder(directory, submission, authorInfo);
  const { submitters = [], author } = authorInfo;
  if (author !== undefined) return finder.matchName(author);
  const parts = submission.split(TEAM_SEPARATOR);
  if (submitters.length === 0)
    return finder.matchUnsplit(submission) ?? combineMatches(parts.map((part) => finder.matchName(part)));
  const matches = submitters.map((each, i) => finder.matchSubmitter(each, parts[i] ?? ""));
  const unknown = submitters.filter((_, i) => matches[i] === NOBODY);
  const reasons =
    unknown.length === submitters.length
      ? []
      : unknown.map((each) => `its author ${fullLabelOf(each)} matches no student`);
  return combineMatches([...matches, { ...NOBODY, reasons }]);
}

/**
 * Returns the people in a `--match` value: a student, a team, or students joined by `+`. Empty if any name is
 * ambiguous.
 */
export function confirmedOwners<T extends KnownStudent>(directory: Directory<T>, who: string): readonly T[] {
  const found = directory.lookUp(who);
  if (found.length > 0) return found.length === 1 && !directory.isOtherTeam(who, found[0]) ? found : [];
  const each = who.split("+").map((part) => directory.lookUp(part));
  return each.every(({ length }) => length === 1) ? unique(each.flat()) : directory.team(who);
}

/**
 * Returns the submissions' names that may refer to a team. This matters if a text such as `4` is both a team's name and
 * a student's id. Numbers and words are judged separately: if some name of that form can only be a student's, and none
 * can only be a team's, then none counts as a team's.
 */
export function possibleTeamsAmong(directory: Directory<KnownStudent>, names: readonly string[]): Set<string> {
  const readings = names.map((name) => {
    const suffixes = [name, ...splitsOf(name).map(([, after]) => after)];
    const word = suffixes.find((end) => directory.byHandle(end).length + directory.team(end).length > 0) ?? "";
    return { name, word, isTeam: directory.team(word).length > 0, isStudent: directory.byHandle(word).length > 0 };
  });
  const forms = groupsBy(readings, ({ word }) => /\D/.test(word));
  const unclear = forms.filter(
    (all) =>
      all.every(({ isTeam, isStudent }) => isTeam || !isStudent) ||
      all.some(({ isTeam, isStudent }) => isTeam && !isStudent),
  );
  return new Set(unclear.flat().flatMap(({ name, isTeam }) => (isTeam ? name : [])));
}

class OwnerFinder<T extends KnownStudent> {
  constructor(
    private readonly directory: Directory<T>,
    private readonly submission: string,
    private readonly authorInfo: AuthorInfo,
  ) {}

  /** Whether a name ends with a participant's or a team's number in one assignment. */
  private get hasParticipantNumber(): boolean {
    return this.authorInfo.platform?.names?.number === "participant";
  }

  /** Tries a name that contains `+` without splitting it, because it may be the name of one student or one team. */
  matchUnsplit(submission: string): Match<T> | undefined {
    if (!submission.includes(TEAM_SEPARATOR)) return undefined;
    return this.matchById(submission) ?? exactMatch(this.directory.team(submission.replace(/_\d+$/, "")));
  }

  /**
   * Matches an author whom a manifest lists. If she has no id, looks up the submission's number in the roster.
   */
  matchSubmitter(student: KnownStudent, part: string): Match<T> {
    const match = findIdLoginConflict(this.directory, student) ?? findSameStudent(this.directory, student);
    const listed = student.id === "" ? this.directory.bySubmission(part.slice(part.lastIndexOf("_") + 1)) : [];
    if (isExact(match)) return exactMatch(unique([...listed, ...match.owners]))!;
    return exactMatch(listed) ?? (match === NOBODY ? (this.matchPartially(student.name) ?? NOBODY) : match);
  }

  /** Matches the name of one student or team, trying the rules from the most to the least certain. */
  matchName(name: string): Match<T> {
    return (
      this.matchById(name) ??
      this.matchByName(name) ??
      this.matchTeam(name) ??
      this.matchNumbered(name) ??
      this.suggestByParticipantNumber(name) ??
      this.matchRepositoryName(name) ??
      this.matchIdAndLogin(name) ??
      this.matchNameAndHandle(name) ??
      this.matchCopy(name) ??
      this.matchPartially(name) ??
      NOBODY
    );
  }

  /**
   * Matches a team's name. A platform may put all students without a team into one default group, whose upload could be
   * any of theirs.
   */
  private matchTeam(name: string): Match<T> | undefined {
    const members = this.directory.team(name);
    if (members.length < 2 || !isNoTeam(name)) return exactMatch(members);
    return doubt(members, "any student without a team may have uploaded it");
  }

  /** Matches an author whose id or login stands beside her name, as in `Lovelace Ada 7001` or `Ada Lovelace (ada)`. */
  private matchNameAndHandle(name: string): Match<T> | undefined {
    const words = name.split(/[\s,()[\]]+/).filter((word) => /[\p{L}\p{N}]/u.test(word));
    if (this.authorInfo.author === undefined || words.length < 2) return undefined;
    const holders = words.flatMap((word, i) =>
      this.directory.byHandle(word).map((person) => ({ person, word, rest: words.toSpliced(i, 1).join(" ") })),
    );
    const named = new Set(
      holders.filter(({ person, rest }) => isSameName(rest, person.name)).map(({ person }) => person),
    );
    if (named.size === 1) return exactMatch([...named]);
    const numbered = holders.filter(
      ({ person, word, rest }) => /\d{4}/.test(word) && mayBeSamePerson(rest, person.name),
    );

    const namesakes = this.directory.byName(words.filter((word) => !/\d/.test(word)).join(" "));
    return (
      guessedMatch(unique(numbered.map(({ person }) => person)), "it has this student's id") ??
      guessByName(namesakes.filter(({ ids = [] }) => ids.length === 0))
    );
  }

  private matchById(name: string): Match<T> | undefined {
    const { directory } = this;
    // Blind marking names a folder `Participant_40213`.
    const found = unique([...directory.byHandle(name), ...directory.byParticipant(name)]);
    return (
      exactMatch(directory.bySubmission(name)) ??
      (found.length === 1 ? this.matchHandleOwner(found[0], name) : guessedMatch(found, ""))
    );
  }

  /** Matches by id or login. The match is reported as a guess if the same text could also mean someone else. */
  private matchHandleOwner(owner: T, name: string): Match<T> | undefined {
    const { directory } = this;
    const disputed = this.findTeamHandleConflict([owner], name);
    if (disputed !== undefined) return disputed;
    const others = {
      name: directory.byName(name),
      "email address": directory.byMailbox(name),
      team: directory.team(name),
    };
    for (const [what, people] of Object.entries(others)) {
      const other = people.find((person) => person !== owner);
      if (other !== undefined)
        return guessedMatch(
          [owner],
          `it matches this student's login or id, but also the ${what} of ${fullLabelOf(other)}`,
        );
    }
    return exactMatch([owner]);
  }

  /**
   * Returns a doubt if a word is both a student's id or login and another team's name, unless the download or her last
   * grade settles it.
   */
  private findTeamHandleConflict(holders: readonly T[], word: string): Match<T> | undefined {
    const { directory, authorInfo, submission } = this;
    const isUnchanged = ({ lastSubmission, lastTeam = "", team = "" }: T): boolean =>
      lastSubmission === submission && lastTeam === team;
    if (holders.some(isUnchanged)) return undefined;
    if (!authorInfo.mayNameTeam || !holders.some((each) => directory.isOtherTeam(word, each))) return undefined;
    return doubt([...directory.team(word), ...holders], `"${word}" means both a team and ${fullLabelsOf(holders)}`);
  }

  private matchRepositoryLogin(word: string): Match<T> | undefined {
    const holders = this.directory.byHandle(word);
    // If the roster also has the school's logins, the folders may be named after those.
    const users = holders.filter(
      ({ github, login }) => github === login && normalizeHandle(login) === normalizeHandle(word),
    );
    return (
      this.findTeamHandleConflict(holders, word) ??
      guessedMatch(users.length > 0 ? users : holders, AFTER_ASSIGNMENT_REASON)
    );
  }

  private matchByName(name: string): Match<T> | undefined {
    const mailed = this.directory.byMailbox(name);
    const namedStudents = this.directory.lookUp(name);
    return mailed.length > 0
      ? guessedMatch(namedStudents, "it is the start of this student's email address")
      : guessByName(namedStudents);
  }

  /** Matches a name in the platforms' format, a student or a team followed by a number: `Ada Lovelace_40213`. */
  private matchNumbered(submission: string): Match<T> | undefined {
    const { directory } = this;
    const [, name, number] = /^(.+)_([^_\s]+)$/.exec(submission) ?? [];
    // Anonymous grading gives `anon` and a random code, which may look like a number.
    if (name === undefined || name === "anon") return undefined;
    const hasUserNumber = this.hasUserNumber(submission);
    const isUserId = hasUserNumber && directory.hasUserNumbers;
    const numbered = isUserId ? directory.byUserNumber(number) : directory.byHandle(number);
    // The cases, from the most certain: a known user number; a number and a name that agree, or a team's name; the
    // name, unless the number rules that student out; and the number alone.
    if (isUserId && numbered.length === 1) return this.matchUserNumber(numbered[0], name);
    const sameNumberAndName = numbered.filter((person) => isSameName(name, person.name));
    const certain =
      (sameNumberAndName.length === 1 ? exactMatch(sameNumberAndName) : undefined) ?? this.matchTeam(name);
    if (certain !== undefined || !/\d/.test(number)) return certain;
    const namesakes = directory.byName(name);
    const isRuledOut = (person: T): boolean =>
      (isUserId && Boolean(person.canvasId)) || this.hasOtherNumber(person, number, hasUserNumber);
    const fitting = namesakes.filter((person) => !isRuledOut(person));
    if (namesakes.length > 0 && fitting.length === 0)
      return doubt(namesakes, `${labelOf(namesakes[0])} has the same name but a different id`);
    return guessByName(fitting) ?? this.guessByNumberAlone(name, numbered);
  }

  /** A student's group may stand before her name: `Team 4-Ada Lovelace_40213`. */
  private matchGroupAndName(name: string, numbered: readonly T[]): Match<T> | undefined {
    if (!this.hasParticipantNumber || numbered.length !== 1) return undefined;
    const [user] = numbered;
    const cut = splitsOf(name).find(([, after]) => isSameName(after, user.name));
    if (cut === undefined) return undefined;
    if (normalizeTeamName(cut[0]) === normalizeTeamName(user.exportedTeam ?? "")) return exactMatch([user]);
    const team = this.directory.team(cut[0]);
    if (team.length === 0) return undefined;
    return team.includes(user)
      ? exactMatch([user])
      : doubt([user], `${labelOf(user)} isn't in the group that it names`);
  }

  /**
   * Suggests the student with this participant's number, which stays the same if her name changes. It is no proof,
   * because a team's folder has the team's number.
   */
  private suggestByParticipantNumber(name: string): Match<T> | undefined {
    const number = this.hasParticipantNumber ? accountIn(name, this.authorInfo.platform) : undefined;
    if (number === undefined) return undefined;
    const users = this.directory.byHandle(number).filter((each) => participantNumberOf(each) === number && !each.team);
    return doubt(users, "it has this student's number, but another name");
  }

  /** A user's number outranks the name before it, which is the user's or the user's team's. */
  private matchUserNumber(user: T, name: string): Match<T> | undefined {
    const team = isSameName(name, user.name) ? [] : this.directory.team(name);
    if (team.length === 0) return this.doubtAboutTypedNumber(user, name) ?? exactMatch([user]);
    if (user.formerTeam && normalizeTeamName(user.formerTeam) === normalizeTeamName(name)) return exactMatch([user]);
    return team.includes(user)
      ? exactMatch(team)
      : doubt([user, ...team], `${labelOf(user)} uploaded it, but isn't on that team`);
  }

  /** A number that no platform wrote may be mistyped, so it doesn't outrank a classmate's name or login. */
  private doubtAboutTypedNumber(user: T, name: string): Match<T> | undefined {
    const { directory } = this;
    if (this.authorInfo.platform !== undefined) return undefined;
    const found = directory.lookUp(name);
    const namedStudents = found.length > 0 ? found : wordsOf(name).flatMap(directory.byWord);
    if (namedStudents.length === 0 || namedStudents.includes(user)) return undefined;
    return doubt(unique([user, ...namedStudents]), "its number and its name belong to different students");
  }

  /**
   * Whether the name ends with a user's number. If the platform is unknown, as for merged grades, guesses from the
   * name.
   */
  private hasUserNumber(submission: string): boolean {
    const { platform } = this.authorInfo;
    return platform === undefined ? /^[^\s\p{Lu}]+_\d+$/u.test(submission) : platform.names?.number === "user";
  }

  /**
   * Whether the number in the submission's name rules this person out, as it looks like someone else's id or number.
   */
  private hasOtherNumber(person: T, number: string, hasUserNumber: boolean): boolean {
    const { platform } = this.authorInfo;
    if (participantNumberOf(person) !== "")
      return this.hasParticipantNumber || (platform === undefined && !hasUserNumber);
    const numbers = [person.canvasId ?? "", ...(person.ids ?? [])];
    return (
      platform === undefined && numbers.some((id) => normalizeHandle(id).length === normalizeHandle(number).length)
    );
  }

  /**
   * Guesses by id if the name doesn't contradict it. A platform's or a team's number may equal a student's id by
   * chance.
   */
  private guessByNumberAlone(name: string, numbered: readonly T[]): Match<T> | undefined {
    const isTeam = /^(team|group|gruppe)$/i.test(name) || this.hasParticipantNumber;
    const fits = (person: T): boolean =>
      person.name === "" ? !isTeam && participantNumberOf(person) === "" : mayBeSamePerson(name, person.name);
    return (
      this.matchGroupAndName(name, numbered) ?? guessedMatch(numbered.filter(fits), "it ends with this student's id")
    );
  }

  /**
   * Matches a GitHub Classroom repository, which is named after the assignment and the login, as in `raft-labs-ada-l`.
   * The prefix must look like an assignment's name, so that `mary-ann` doesn't match the login `ann`.
   */
  private matchRepositoryName(name: string): Match<T> | undefined {
    const { start = "" } = this.authorInfo;
    // A prefix that the submissions share is the assignment's name, unless it is a student's name.
    const isShared = (text: string): boolean =>
      text !== "" &&
      `${start}-`.startsWith(`${text}-`) &&
      wordsOf(text).every((word) => this.directory.byWord(word).length === 0);
    const suffixes = splitsOf(name)
      .filter(([before]) => isAssignmentName(before) || isShared(before))
      .map(([, after]) => after);
    const end = suffixes.find((after) => this.directory.byHandle(after).length > 0);
    if (end !== undefined) return this.matchRepositoryLogin(end);
    const team = suffixes
      .filter((after) => /\D/.test(after))
      .map((after) => this.directory.team(after))
      .find(({ length }) => length > 0);
    return team && { ...NOBODY, owners: team, reasons: [AFTER_ASSIGNMENT_REASON] };
  }

  /**
   * Matches a course's own pattern, such as `lab_2_7001_ada`, if two of its words identify one student and none
   * another.
   */
  private matchIdAndLogin(name: string): Match<T> | undefined {
    const suffixes = splitsOf(name).map(([, after]) => after);
    const found = unique([...longWordsOf(name), ...suffixes]).flatMap(this.directory.byHandle);
    return found.length > 1 && new Set(found).size === 1
      ? guessedMatch([found[0]], "it has this student's id and login")
      : undefined;
  }

  /**
   * Suggests the owners of `raft-labs-ada` for `raft-labs-ada-1`. That is no proof, because `ada-1` may be another
   * login.
   */
  private matchCopy(name: string): Match<T> | undefined {
    if (!COPY_SUFFIX.test(name) || this.authorInfo.platform !== undefined) return undefined;
    return doubt(this.matchName(name.replace(COPY_SUFFIX, "")).owners, PARTIAL_MATCH_REASON);
  }

  /** Suggests students whose name or id matches only a part of the submission's name. None of them gets the grade. */
  private matchPartially(name: string): Match<T> | undefined {
    const lists = wordsOf(name).map(this.directory.byWord);
    const [rarest = []] = lists.filter(({ length }) => length > 0).sort((a, b) => a.length - b.length);
    const pieces = [...splitsOf(name).flatMap(([before, after]) => [after, before]), ...longWordsOf(name)];
    // A platform's number may equal a student's id by chance, so it doesn't count.
    const isClue = (piece: string, person: T): boolean =>
      /\D/.test(piece) || (this.authorInfo.platform === undefined && participantNumberOf(person) === "");
    const withHandle = pieces.flatMap((piece) =>
      this.directory
        .byHandle(piece)
        .slice(0, 1)
        .filter((person) => isClue(piece, person)),
    );
    const candidates = unique([...(rarest.length <= RARE_WORD_HOLDERS_MAX ? rarest : []), ...withHandle]);
    return doubt(candidates, PARTIAL_MATCH_REASON);
  }
}

const AFTER_ASSIGNMENT_REASON = "a login, an id or a team follows the assignment's name";
const PARTIAL_MATCH_REASON = "only part of it matches a name, id or login";

/** Returns the words of a submission's name that are too long to equal an id or a login by chance. */
function longWordsOf(name: string): string[] {
  return name.split(/[-_. ]/).filter(({ length }) => length > 2);
}

/** A word that appears in more than this many students' names is too common to suggest a match. */
const RARE_WORD_HOLDERS_MAX = 3;

/** Returns each way to split a name at a hyphen, an underscore or a space, shortest prefix first. */
function splitsOf(name: string): [before: string, after: string][] {
  return [...name.matchAll(/[-_ ]/g)].map(({ index }) => [name.slice(0, index), name.slice(index + 1)]);
}
