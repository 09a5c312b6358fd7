/**
 * Decides which people of two lists, such as a roster and a gradebook, are the same. The rules run in order of rank,
 * each on the people who are still unpaired, and a pair needs a match that is unique in both directions. So the order
 * of the lists changes nothing.
 */
import { groupsBy, unique } from "../../../base/lists";
import { Directory } from "../match/directory";
import { participantNumberOf } from "../../platforms/platform";
import { exactMatch, isExact, NOBODY, type Match } from "../match/match";
import { findSameStudent } from "../match/same-student";
import { normalizeHandle, isSameName, wordsOf } from "../../roster/spellings";
import type { Person } from "../../roster/table/person";
import { idsOf, loginsOf } from "./aliases";

/** Returns a function that looks for a person among `others`. */
type Rule = (others: readonly Person[]) => (person: Person) => Match<Person>;

type PairCheck = (one: Person, other: Person) => boolean;

/** A value that more people share is a placeholder. */
const HOLDERS_MAX = 50;

/** Returns a rule that matches the people who share one of these values, such as an id, and whom `fits` accepts. */
function byValue(valuesOf: (person: Person) => readonly string[], fits: PairCheck = () => true): Rule {
  return (others) => {
    const values = others.flatMap((other) => valuesOf(other).map((value) => ({ value, other })));
    const holders = Map.groupBy(values, ({ value }) => value);
    return (person) => {
      const found = valuesOf(person).flatMap((value) => (value && holders.get(value)?.slice(0, HOLDERS_MAX)) || []);
      return exactMatch(unique(found.map(({ other }) => other)).filter((other) => fits(person, other))) ?? NOBODY;
    };
  };
}

/**
 * Returns a rule that uses `findSameStudent`, which compares ids, logins and names, and takes only the matches that
 * `accepts` allows.
 */
function byLikeness(accepts: (match: Match<Person>) => boolean): Rule {
  return (others) => {
    const directory = new Directory(others);
    return (person) => {
      const match = findSameStudent(directory, person);
      return accepts(match) ? match : NOBODY;
    };
  };
}

const BY_ACCOUNT: readonly Rule[] = [
  byValue(({ canvasId }) => [normalizeHandle(canvasId)]),
  // Moodle translates the word before the number.
  byValue(
    (person) => [participantNumberOf(person)],
    (one, other) => one.participant === other.participant || isSameName(one.name, other.name),
  ),
];

const BY_ID_OR_LOGIN: readonly Rule[] = [
  byValue(idsOf, (one, other) => isSameName(one.name, other.name)),
  byValue(({ name, handles }) => [JSON.stringify([name, handles])]),
  byLikeness(isExact),
];

const GUESS = byLikeness(() => true);

const BY_NAME: Rule = (others) => {
  const directory = new Directory(others);
  return ({ name, ids }) =>
    exactMatch(directory.byName(name).filter((other) => ids.length === 0 || other.ids.length === 0)) ?? NOBODY;
};

function compare(one: readonly string[], other: readonly string[]): "same" | "different" | "unknown" {
  if (one.length === 0 || other.length === 0) return "unknown";
  return one.some((each) => other.includes(each)) ? "same" : "different";
}

/** A shorter id may be a row's number, which passes to someone else when the list changes. */
const LASTING_ID_LENGTH = 4;

/** Whether enough has stayed the same to rule out that one student has left, and another has taken her place. */
function isStillSamePerson(one: Person, other: Person): boolean {
  const ids = compare(idsOf(one), idsOf(other));
  const logins = compare(loginsOf(one), loginsOf(other));
  const namesFit = compare(wordsOf(one.name), wordsOf(other.name)) !== "different";
  // The same login is enough, unless both the id and the name have changed.
  if (logins === "same") return ids !== "different" || namesFit;
  // Neither the login nor the id is the same. That is acceptable only if neither can be compared.
  if (ids !== "same") return ids === "unknown" && logins === "unknown";
  if (isSameName(one.name, other.name)) return true;
  // The id is the same, and the name has changed only in part. If the login has changed too, the id must be too long to
  // be a row's number.
  return namesFit && (logins === "unknown" || one.ids.some(({ length }) => length >= LASTING_ID_LENGTH));
}

/** Restricts a rule for comparing two versions of one table: a match counts only if it is still the same person. */
function overTime(rule: Rule): Rule {
  return (others) => {
    const find = rule(others);
    return (person) => {
      const match = find(person);
      return match.owners.length === 1 && !isStillSamePerson(person, match.owners[0]) ? NOBODY : match;
    };
  };
}

export const RULES = {
  /** Between a roster and a gradebook, whose ids and logins may be of different kinds. */
  certain: [...BY_ACCOUNT, ...BY_ID_OR_LOGIN],
  guessed: [GUESS],
  /** A GitHub username is certain if both tables call it one, or if the name is the same too. */
  github: [
    byValue(loginsOf, (one, other) =>
      one.github && other.github
        ? normalizeHandle(one.github) === normalizeHandle(other.github)
        : Boolean(one.github ?? other.github) && isSameName(one.name, other.name),
    ),
  ],
  /** Between two versions of one table. */
  overTime: [...BY_ACCOUNT, ...[...BY_ID_OR_LOGIN, byValue(idsOf), GUESS, BY_NAME].map(overTime)],
} satisfies Record<string, readonly Rule[]>;

/** An item, and the person that it stands for. An item without a person takes no part. */
type Side<T> = readonly [items: readonly T[], personOf: (item: T) => Person | undefined];

/** Pairs of items from two lists, which grow with each call of {@link add}. */
export class Pairs<Left, Right> {
  readonly rightOf = new Map<Left, Right>();
  readonly leftOf = new Map<Right, Left>();
  /** Why a pair is only a guess, as clauses that follow "because". */
  readonly reasons = new Map<Left, readonly string[]>();

  /** Why an item's closest match isn't taken. It may have found another since. */
  readonly doubts = new Map<Left, readonly string[]>();

  set(left: Left, right: Right): void {
    this.rightOf.set(left, right);
    this.leftOf.set(right, left);
  }

  /**
   * Applies the rules in order to the items that are still unpaired. A pair is made only if the left item matches
   * exactly one right item, and no other left item matches that one.
   */
  add(rules: readonly Rule[], left: Side<Left>, right: Side<Right>): this {
    for (const rule of rules) {
      const others = unpairedOf(right, this.leftOf);
      const find = rule([...others.keys()]);
      const claims = [...unpairedOf(left, this.rightOf)].flatMap(([person, item]) => {
        const { owners, reasons } = find(person);
        if (owners.length === 0 && reasons.length > 0) this.doubts.set(item, reasons);
        return owners.length === 1 && !haveTwoAccounts(person, owners[0]) ? [{ item, other: owners[0], reasons }] : [];
      });
      for (const [{ item, other, reasons }, rival] of groupsBy(claims, (claim) => claim.other)) {
        if (rival !== undefined) continue;
        this.set(item, others.get(other)!);
        if (reasons.length > 0) this.reasons.set(item, reasons);
      }
    }
    return this;
  }
}

function unpairedOf<T>([items, personOf]: Side<T>, paired: ReadonlyMap<T, unknown>): Map<Person, T> {
  const unpaired = new Map<Person, T>();
  for (const item of items) {
    const person = paired.has(item) ? undefined : personOf(item);
    if (person !== undefined) unpaired.set({ ...person }, item);
  }
  return unpaired;
}

/** Canvas's number never changes. Moodle's belongs to one assignment, so a different one proves nothing. */
function haveTwoAccounts(one: Person, other: Person): boolean {
  return (
    one.canvasId !== "" && other.canvasId !== "" && normalizeHandle(one.canvasId) !== normalizeHandle(other.canvasId)
  );
}
