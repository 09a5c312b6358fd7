/**
 * The grader sometimes has to guess which student a submission or a row of the gradebook belongs to. This finds the
 * guesses that are new since the previous grading, so that the list of changes can show them to the instructor.
 */
import { counted } from "../../base/text/counted";
import { fullLabelOf } from "../students/match/match";
import { inQuotes } from "../roster/table/sheet";
import type { Pair } from "./standing";

export interface Guess {
  /** The same for all guesses that have one cause. */
  kind: string;
  /** A clause for the student's line. */
  text: string;
}

export function findNewGuesses({ was, is }: Pair): Guess[] {
  const old = was?.row;
  const row = is?.row;
  if (row === undefined) return [];
  const isKnown = (name: string): boolean => old?.submissions.some((each) => each.name === name) === true;
  const guesses = row.submissions.flatMap(({ name, guessedBecause: reason }) =>
    reason === undefined || isKnown(name) ? [] : describeGuess("submissions", inQuotes(name), reason),
  );
  const { gradebook, guessedBecause } = row;
  const label = gradebook && fullLabelOf(gradebook);
  if (guessedBecause === undefined || (old?.gradebook && fullLabelOf(old.gradebook) === label)) return guesses;
  return [...guesses, describeGuess("rows in the gradebook", `the gradebook's row of ${label}`, guessedBecause)];
}

function describeGuess(things: string, thing: string, reason: string): Guess {
  return { kind: `their ${things} by a guess, because ${reason}`, text: `gets ${thing} by a guess, because ${reason}` };
}

/** How many students must share a remark before it is stated once for the class, instead of on each one's line. */
export const SHARED_MIN = 3;

/** Returns a sentence for each kind of guess that most of the students with a submission share, by that kind. */
export function findCommonGuesses(pairs: readonly Pair[]): Map<string, string> {
  const submitters = pairs.filter(({ is }) => is?.row?.submissions.length);
  const kinds = [...Map.groupBy(pairs.flatMap(findNewGuesses), ({ kind }) => kind)];
  const common = kinds.filter(([, { length }]) => length >= SHARED_MIN && length > submitters.length / 2);
  return new Map(common.map(([kind, { length }]) => [kind, `${counted(length, "student")} get ${kind}.`]));
}
