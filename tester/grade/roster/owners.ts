/** Finds the students whose submission has a given name. If several fit equally well, it finds nobody. */
import { TOGETHER } from "../intake/gradescope-export";
import type { Student } from "./student";
import { keyOf } from "./table/columns";
import type { Person } from "./table/person";
import { cleaned } from "./table/table";

/** What a download says about a submission besides its name. */
export interface Clues {
  /** The number in the name is Moodle's own, of a participant or of a team. */
  isFromMoodle?: boolean | undefined;
  /** One for each student in the name. */
  emails?: readonly string[] | undefined;
}

/** Logins are compared in any case. Spreadsheets drop the zeros in front of a number, and some programs add `.0`. */
export function handleOf(text: string): string {
  return cleaned(text)
    .normalize("NFC")
    .toLowerCase()
    .replace(/^0*([1-9]\d*|0)(\.0+)?$/, "$1");
}

/** Returns the letters and digits, in any script. */
function squeezed(text: string): string {
  return text
    .normalize("NFC")
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]/gu, "");
}

/** A name has at most this many words that may come first. */
const WORDS_MAX = 12;

/** A name whichever of its words comes first: platforms write `Ada Lovelace`, `Lovelace, Ada` and `lovelaceada`. */
function turnsOf(name: string): string[] {
  const words = name.split(/[\s,]+/);
  return words.slice(0, WORDS_MAX).map((_, i) => squeezed([...words.slice(i), ...words.slice(0, i)].join("")));
}

/** A roster may say `4` where the platform says `Team 4`. Dots stay, so that `1.1` isn't `11`. */
function teamOf(text: string): string {
  // Moodle escapes `&` for a page, and then drops it from a folder's name.
  const name = text.replace(/&?amp;/g, "");
  return (squeezed(name.replace(/(?<=\d)\D+(?=\d)/g, "x")) || name).replace(/^(team|group|gruppe)(?=\d)/, "");
}

/** Whether two names may be one person's: one is missing, or a word of one is a part of the other. */
export function mayBeOne(one: string, other: string): boolean {
  const isIn = (name: string, whole: string): boolean =>
    name.split(/[\s,_-]+/).some((word) => keyOf(word).length > 1 && keyOf(whole).includes(keyOf(word)));
  return one === "" || other === "" || keyOf(one) === keyOf(other) || isIn(one, other) || isIn(other, one);
}

/** Lists people under keys. */
class Index<T> {
  private readonly lists = new Map<string, T[]>();

  constructor(people: readonly T[], keysOf: (person: T) => readonly string[]) {
    for (const person of people)
      for (const key of new Set(keysOf(person))) {
        if (!this.lists.has(key)) this.lists.set(key, []);
        this.lists.get(key)!.push(person);
      }
    this.lists.delete("");
  }

  all(key: string): readonly T[] {
    return this.lists.get(key) ?? [];
  }

  get isEmpty(): boolean {
    return this.lists.size === 0;
  }
}

function only<T>(found: readonly T[]): readonly T[] | undefined {
  return found.length === 1 ? found : undefined;
}

function some<T>(found: readonly T[]): readonly T[] | undefined {
  return found.length > 0 ? found : undefined;
}

function numberOf({ participant }: Person): string {
  return /\d+$/.exec(participant)?.[0] ?? "";
}

export class Owners<T extends Person> {
  /** Two students may have the same number, in different columns. */
  private readonly byHandle: Index<T>;
  private readonly byCanvasId: Index<T>;
  private readonly byParticipant: Index<T>;
  private readonly byName: Index<T>;
  private readonly byTeam: Index<T>;
  private readonly bySubmission: Index<T>;

  constructor(people: readonly T[]) {
    this.byHandle = new Index(people, (person) => [...person.handles, numberOf(person)].map(handleOf));
    this.byCanvasId = new Index(people, ({ canvasId }) => [handleOf(canvasId)]);
    this.byParticipant = new Index(people, ({ participant }) => [squeezed(participant)]);
    this.byName = new Index(people, ({ name }) => turnsOf(name));
    this.byTeam = new Index(people, ({ team }) => [teamOf(team)]);
    this.bySubmission = new Index(people, ({ submissionNames }) => submissionNames.map(handleOf));
  }

  /** Returns whose a submission is: one student's, a team's, or nobody's. */
  of(submission: string, { isFromMoodle = false, emails = [] }: Clues = {}): readonly T[] {
    const found =
      only(this.byHandle.all(handleOf(submission))) ??
      submission
        .split(TOGETHER)
        .flatMap((name, i) => only(this.byHandle.all(handleOf(emails[i] ?? ""))) ?? this.ofOne(name, isFromMoodle));
    return some([...new Set(found)]) ?? this.team(submission.replace(/_\d+$/, "")) ?? [];
  }

  /** Finds a student of another table in this one. That table's numbers may be of another kind. */
  same({ name, id, login }: Student): T | undefined {
    const fits = (person: T): boolean => mayBeOne(name, person.name);
    const namesakes = this.byName.all(squeezed(name));
    const numbered = this.byHandle.all(handleOf(id));
    const found =
      only(this.byHandle.all(handleOf(login))) ??
      only(numbered.filter((person) => namesakes.includes(person))) ??
      only(namesakes) ??
      only(numbered.filter(fits));
    return found?.[0];
  }

  private ofOne(submission: string, isFromMoodle: boolean): readonly T[] {
    return (
      some(this.bySubmission.all(handleOf(submission))) ??
      only(this.byHandle.all(handleOf(submission))) ??
      only(this.byName.all(squeezed(submission))) ??
      // Moodle's blind marking names a folder `Participant_40213`.
      only(this.byParticipant.all(squeezed(submission))) ??
      this.team(submission) ??
      this.ofNumbered(submission, isFromMoodle) ??
      this.ofRepository(submission) ??
      []
    );
  }

  /** Returns the members, unless two teams are spelled nearly alike and neither exactly so. */
  private team(name: string): readonly T[] | undefined {
    const members = this.byTeam.all(teamOf(name));
    if (new Set(members.map(({ team }) => handleOf(team))).size === 1) return members;
    return some(members.filter(({ team }) => handleOf(team) === handleOf(name)));
  }

  /** Platforms write the name of a student or a team, and then a number: `Ada Lovelace_40213`. */
  private ofNumbered(submission: string, isFromMoodle: boolean): readonly T[] | undefined {
    const [, name, number] = /^(.+)_([^_\s]+)$/.exec(submission) ?? [];
    // Canvas's anonymous grading makes up a code, which may look like a number.
    if (name === undefined || name === "anon") return undefined;
    const namesakes = this.byName.all(squeezed(name));
    const isFromCanvas = !isFromMoodle && !this.byCanvasId.isEmpty && /^[^\s\p{Lu}]+_\d+$/u.test(submission);
    const numbered = (isFromCanvas ? this.byCanvasId : this.byHandle).all(handleOf(number));
    const certain = only(numbered.filter((person) => namesakes.includes(person))) ?? this.team(name);
    if (certain !== undefined) return certain;
    if (isFromCanvas && (numbered.length > 0 || namesakes.length > 0)) return only(numbered);
    // Moodle numbers teams and participants apart, so its number alone may be anybody's.
    const isTheirs = (person: T): boolean =>
      (!isFromMoodle && person.participant === "") || (person.name !== "" && mayBeOne(name, person.name));
    // A platform's number may be another student's in the roster, so a name that only one has comes first.
    return only(namesakes) ?? only(this.byHandle.all(handleOf(number)).filter(isTheirs));
  }

  /** GitHub Classroom names a repository after the assignment and the login, `raft-labs-ada-l`. */
  private ofRepository(name: string): readonly T[] | undefined {
    const parts = name.split("-");
    const ends = parts.slice(1).map((_, i) => parts.slice(i + 1).join("-"));
    return ends.map((end) => only(this.byHandle.all(handleOf(end)))).find((found) => found !== undefined);
  }
}
