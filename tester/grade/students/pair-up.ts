/**
 * Decides which people of two lists are the same. The rules run in order of rank, each on the people who are still
 * single, and a pair needs a match that is unique in both directions. So the order of the lists changes nothing.
 */
import { groupBy } from "../../base/group-by";
import { Directory, participantNumberOf } from "../roster/match/directory";
import { exact, isExact, NOBODY, type Match } from "../roster/match/match";
import { sameStudent } from "../roster/match/same-student";
import { handleOf, isSameName, mayBeOne } from "../roster/match/spellings";
import type { Person } from "../roster/table/person";

/** Returns a function that looks for a person among `others`. */
type Rule = (others: readonly Person[]) => (person: Person) => Match<Person>;

type Test = (one: Person, other: Person) => boolean;

/** A value that more people share is a placeholder. */
const HOLDERS_MAX = 50;

function byValue(valuesOf: (person: Person) => readonly string[], fits: Test = () => true): Rule {
  return (others) => {
    const values = others.flatMap((other) => valuesOf(other).map((value) => ({ value, other })));
    const holders = groupBy(values, ({ value }) => value);
    return (person) => {
      const found = valuesOf(person).flatMap((value) => (value && holders.get(value)?.slice(0, HOLDERS_MAX)) || []);
      return exact([...new Set(found.map(({ other }) => other))].filter((other) => fits(person, other))) ?? NOBODY;
    };
  };
}

function byLikeness(accepts: (match: Match<Person>) => boolean): Rule {
  return (others) => {
    const directory = new Directory(others);
    return (person) => {
      const match = sameStudent(directory, person);
      return accepts(match) ? match : NOBODY;
    };
  };
}

const idsOf = ({ ids }: Person): string[] => ids.map(handleOf);

const CERTAIN: readonly Rule[] = [
  byValue(({ canvasId }) => [handleOf(canvasId)]),
  // Moodle translates the word before the number.
  byValue(
    (person) => [participantNumberOf(person)],
    (one, other) => one.participant === other.participant || mayBeOne(one.name, other.name),
  ),
  byValue(idsOf, (one, other) => isSameName(one.name, other.name)),
  byValue(({ name, handles }) => [JSON.stringify([name, handles])]),
  byLikeness(isExact),
];

const GUESS = byLikeness(() => true);

const BY_NAME: Rule = (others) => {
  const directory = new Directory(others);
  return ({ name, ids }) =>
    exact(directory.byName(name).filter((other) => ids.length === 0 || other.ids.length === 0)) ?? NOBODY;
};

export const RULES = {
  /** Between a roster and a gradebook, whose ids and logins may be of different kinds. */
  certain: CERTAIN,
  guessed: [GUESS],
  /** Between two versions of one table. An id outlasts a name and a login there, and a name outlasts a login. */
  overTime: [...CERTAIN, byValue(idsOf), GUESS, BY_NAME],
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

  add(rules: readonly Rule[], left: Side<Left>, right: Side<Right>): this {
    for (const rule of rules) {
      const others = singlesOf(right, this.leftOf);
      const find = rule([...others.keys()]);
      const claims = [...singlesOf(left, this.rightOf)].flatMap(([person, item]) => {
        const { owners, reasons } = find(person);
        if (owners.length === 0 && reasons.length > 0) this.doubts.set(item, reasons);
        return owners.length === 1 && !haveTwoAccounts(person, owners[0]) ? [{ item, other: owners[0], reasons }] : [];
      });
      for (const [{ item, other, reasons }, rival] of groupBy(claims, (claim) => claim.other).values()) {
        if (rival !== undefined) continue;
        this.set(item, others.get(other)!);
        if (reasons.length > 0) this.reasons.set(item, reasons);
      }
    }
    return this;
  }
}

function singlesOf<T>([items, personOf]: Side<T>, paired: ReadonlyMap<T, unknown>): Map<Person, T> {
  const singles = new Map<Person, T>();
  for (const item of items) {
    const person = paired.has(item) ? undefined : personOf(item);
    if (person !== undefined) singles.set({ ...person }, item);
  }
  return singles;
}

/** Canvas's number never changes. Moodle's belongs to one assignment, so a different one proves nothing. */
function haveTwoAccounts(one: Person, other: Person): boolean {
  return one.canvasId !== "" && other.canvasId !== "" && handleOf(one.canvasId) !== handleOf(other.canvasId);
}
