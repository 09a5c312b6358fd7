/**
 * Tells by their names which fields of a student's messages and saved states hold terms. The parsers of the Raft
 * diagnosis use it when the names aren't those of Figure 2.
 */
import { nameAt } from "./json";

/**
 * Returns the only path in `others` whose name contains the program's word for "term", such as `floorEra` for `era`, or
 * `mandatoPrevio` for `mandato`. Only names are compared, so the field is found even if it holds a wrong value.
 *
 * @param term the path of the server's current term, which must not be in `others`
 */
export function namedLikeTerm(term: string | undefined, others: readonly string[]): string | undefined {
  const word = term === undefined ? "" : nameAt(term).toLowerCase();
  if (!/^\p{L}{2,}$/u.test(word)) return undefined;
  const alike = others.filter((path) => wordsOf(nameAt(path)).includes(word));
  return alike.length === 1 ? alike[0] : undefined;
}

/**
 * Leaves out the term of each nested pair such as `Last.Index` and `Last.Term`, which describes an entry and not the
 * server.
 */
export function withoutEntryTerms(paths: readonly string[]): string[] {
  const all = new Set(paths.map((path) => path.toLowerCase()));
  return paths.filter((path) => !/\.term$/i.test(path) || !all.has(path.toLowerCase().replace(/term$/, "index")));
}

/** Splits a name into lowercase words, so that `lastTerm`, `last_term` and `LastTerm` give the same result. */
function wordsOf(name: string): string[] {
  return name
    .replace(/(\p{Ll}|\d)(?=\p{Lu})/gu, "$1 ")
    .toLowerCase()
    .split(/[^\p{L}]+/u);
}
