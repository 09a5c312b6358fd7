/**
 * Guesses from a folder's name whether it holds just code (`src`), one student's work (`ada`), or several students'
 * work (`late`).
 */

/** Matches the names that anyone may give to a folder of code. */
export const GENERIC_FOLDER_NAME =
  /^(src|source|code|solutions?|submissions?|reference|tests?|docs?|old|new|final|backup|\d{1,2})$/i;

const ASSIGNMENT_WORD = /^(my|raft|paxos|labs?|assignment|homework|hw|project|pset|work|main|master)$/;
const COLLECTION_WORD =
  /^(late|extensions?|extended|resub(missions?|mits?|mitted)?|regrades?|makeups?|submissions|students|downloads?|section|batch)$/;

/** Returns the words of a name, without numbers such as `2` or `2b`. */
function wordsIn(name: string): string[] {
  return (
    name
      .toLowerCase()
      .replace(/\d[a-z]?(?!\p{L})/gu, " ")
      .match(/\p{L}+/gu) ?? []
  );
}

/** Whether a folder's name says something other than that it holds code. A plain number may be a student's id. */
export function mayNameStudent(name: string): boolean {
  if (GENERIC_FOLDER_NAME.test(name) || isCollection(name)) return false;
  return /^\d+$/.test(name) || !wordsIn(name).every((word) => ASSIGNMENT_WORD.test(word));
}

/** Whether a name is that of a folder for several students' work, such as `late` or `Lab 2 section B`. */
export function isCollection(name: string): boolean {
  const words = wordsIn(name).filter((word) => word.length > 1 && !ASSIGNMENT_WORD.test(word));
  return words.length > 0 && words.every((word) => COLLECTION_WORD.test(word));
}
