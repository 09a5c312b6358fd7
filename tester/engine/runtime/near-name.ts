/** Suggests the name that was most likely meant. Like wire.ts, this runs both in the host and inside realms. */
import { charCodeAt } from "./inside/builtins";

const EDITS_MAX = 2;
/** A suggestion may differ from the name by one edit per this many letters, so that `get` isn't suggested for `put`. */
const LETTERS_PER_EDIT = 3;
/** The bit that makes an ASCII letter lowercase. */
const LOWERCASE_BIT = 32;

function isWithinEdits(edits: number, a: string, b: string, i = 0, j = 0): boolean {
  while (i < a.length && j < b.length && (charCodeAt(a, i) | LOWERCASE_BIT) === (charCodeAt(b, j) | LOWERCASE_BIT)) {
    i++;
    j++;
  }
  if (i === a.length && j === b.length) return true;
  if (edits === 0) return false;
  const left = edits - 1;
  return (
    isWithinEdits(left, a, b, i + 1, j) ||
    isWithinEdits(left, a, b, i, j + 1) ||
    isWithinEdits(left, a, b, i + 1, j + 1)
  );
}

/**
 * Returns `". Did you mean requestVote?"` with the closest name, or "" if none is within two edits. The first wins a
 * tie.
 */
export function didYouMean(name: string, names: readonly string[]): string {
  for (let edits = 0; edits <= EDITS_MAX && edits * LETTERS_PER_EDIT <= name.length; edits++) {
    for (let i = 0; i < names.length; i++) {
      if (isWithinEdits(edits, name, names[i]!)) return ". Did you mean " + names[i]! + "?";
    }
  }
  return "";
}
