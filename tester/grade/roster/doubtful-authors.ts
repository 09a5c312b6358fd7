/** Finds the submissions that may not be the work that counts for their students. A match settles each doubt. */
import type { HandedIn } from "../intake/handed-in";
import { fullLabelsOf, shellWord } from "./match/match";
import { matchOf } from "./match/owners";
import type { Enrollment } from "./roster";
import { inQuotes } from "./table/sheet";
import type { Ownership } from "./teams";

type Owned = HandedIn & Ownership;

/** Matches the folders that anyone may have, even if a login, an id or a team has that name. */
const USUAL_FOLDER = /^(starter|src|raft|labs?)?[ _-]?(\d{1,2}[a-z]?)?$/i;

/** Returns a doubt if the files are in a folder or an archive that is named after someone else. */
export function otherAuthorIn(
  { name, innerNames = [], owners, confirmed, start }: Owned,
  roster: Enrollment | undefined,
): string | undefined {
  if (roster === undefined || confirmed !== undefined || owners.length === 0) return undefined;
  for (const inner of innerNames.filter((each) => !USUAL_FOLDER.test(each))) {
    const named = matchOf(roster.directory, inner, { start }).owners;
    if (named.length === 0 || named.some((each) => owners.includes(each))) continue;
    return `Its files are in ${inQuotes(inner)}, which is named after ${fullLabelsOf(named)}. To say whose they are, add --match ${shellWord(`${name}=LOGIN`)}`;
  }
  return undefined;
}

/** Returns a function that doubts a submission whose student may be the unmatched co-author of a later one. */
export function laterWorkFinder(all: readonly Owned[]): (submission: Owned) => string | undefined {
  const shared = all.filter(({ owners, candidates }) => owners.length > 0 && candidates.length > 0);
  return ({ owners, submittedAtMs: ownMs = Infinity }) => {
    const later = shared.find(
      ({ candidates, submittedAtMs = 0 }) => submittedAtMs > ownMs && owners.some((each) => candidates.includes(each)),
    );
    if (later === undefined) return undefined;
    return `Its student may be an author of ${inQuotes(later.name)}, which is newer. To name all authors of that one, add --match ${shellWord(`${later.name}=LOGIN+LOGIN`)}`;
  };
}
