/** Finds the name that somebody most likely meant. Runs on both sides of the mailbox, like wire.ts. */
import { charCodeAt } from "./inside/builtins";

const EDITS_MAX = 2;
/** A name must be so many times longer than the letters that differ: `put` isn't meant to be `get`. */
const LETTERS_AN_EDIT = 3;
/** Sets a letter's bit for small letters. */
const SMALL = 32;

function differsBy(edits: number, a: string, b: string, i = 0, j = 0): boolean {
  while (i < a.length && j < b.length && (charCodeAt(a, i) | SMALL) === (charCodeAt(b, j) | SMALL)) {
    i++;
    j++;
  }
  if (i === a.length && j === b.length) return true;
  if (edits === 0) return false;
  const left = edits - 1;
  return differsBy(left, a, b, i + 1, j) || differsBy(left, a, b, i, j + 1) || differsBy(left, a, b, i + 1, j + 1);
}

/** `". Did you mean requestVote?"`, the end of a sentence: the first name that differs by the fewest letters, two at most; `""` for none. */
export function didYouMean(name: string, names: readonly string[]): string {
  for (let edits = 0; edits <= EDITS_MAX && edits * LETTERS_AN_EDIT <= name.length; edits++) {
    for (let i = 0; i < names.length; i++) {
      if (differsBy(edits, name, names[i]!)) return ". Did you mean " + names[i]! + "?";
    }
  }
  return "";
}
