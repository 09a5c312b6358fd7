/** A protocol's names for the API's `term` and `index`. For example, other protocols call a term a view or a ballot. */
export interface Numbers {
  term: string;
  index: string;
}

export const RAFT_NUMBERS: Numbers = { term: "term", index: "index" };

/** Matches a quoted string, or the word "term" or "index". */
const QUOTED_OR_WORD = /"(?:[^"\\]|\\.)*"|\b(?:term|index)\b/g;

/**
 * Replaces "term" and "index" in one of the tester's sentences with the protocol's names. Quoted text stays as it is.
 */
export function useProtocolWords(text: string, numbers: Numbers): string {
  return text.replace(QUOTED_OR_WORD, (found) =>
    Object.hasOwn(numbers, found) ? numbers[found as keyof Numbers] : found,
  );
}
