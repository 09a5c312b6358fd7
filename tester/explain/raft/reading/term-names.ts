/** Finds terms by the word that the program itself has for them. */
import { nameAt } from "./json";

/**
 * The only one of these whose name has that word in it: `floorEra` beside `era`, `mandatoPrevio` beside `mandato`. Its value may
 * be wrong.
 *
 * @param term where a server's own term stands; it isn't among `others`
 */
export function namedLikeTerm(term: string | undefined, others: readonly string[]): string | undefined {
  const word = term === undefined ? "" : nameAt(term).toLowerCase();
  if (!/^\p{L}{2,}$/u.test(word)) return undefined;
  const alike = others.filter((path) => wordsOf(nameAt(path)).includes(word));
  return alike.length === 1 ? alike[0] : undefined;
}

/** `lastTerm`, `last_term` and `LastTerm` are the same two words. */
function wordsOf(name: string): string[] {
  return name
    .replace(/(\p{Ll}|\d)(?=\p{Lu})/gu, "$1 ")
    .toLowerCase()
    .split(/[^\p{L}]+/u);
}
