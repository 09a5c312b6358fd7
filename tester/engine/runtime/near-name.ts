/** Suggests the name that was most likely meant. Like wire.ts, this runs both in the host and inside realms. */
import { charCodeAt } from "./inside/builtins";

const EDITS_MAX = 2;
/** A suggestion may differ from the name by one edit per this many letters, so that `get` isn't suggested for `put`. */
const LETTERS_AN_EDIT = 3;
/** The bit that makes an ASCII letter lowercase. */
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

/**
 * Returns `". Did you mean requestVote?"` with the closest name, or "" if none is within two edits. The first wins a
 * tie.
 */
export function didYouMean(name: string, names: readonly string[]): string {
  for (let edits = 0; edits <= EDITS_MAX && edits * LETTERS_AN_EDIT <= name.length; edits++) {
    for (let i = 0; i < names.length; i++) {
      if (differsBy(edits, name, names[i]!)) return ". Did you mean " + names[i]! + "?";
    }
  }
  return "";
}
