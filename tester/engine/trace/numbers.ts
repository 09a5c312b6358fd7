/** What a protocol calls the two numbers of the interface: a Raft's `term` is another's view or ballot. */
export interface Numbers {
  term: string;
  index: string;
}

export const OF_THE_INTERFACE: Numbers = { term: "term", index: "index" };

/** A text in quotes, or one of the interface's words. */
const QUOTED_OR_WORD = /"(?:[^"\\]|\\.)*"|\b(?:term|index)\b/g;

/** Replaces "term" and "index" in one of the tester's sentences with the protocol's names. Quoted text stays as it is. */
export function withNumbers(text: string, numbers: Numbers): string {
  return text.replace(QUOTED_OR_WORD, (found) =>
    Object.hasOwn(numbers, found) ? numbers[found as keyof Numbers] : found,
  );
}
