/** Decides from the roster which repositories `raftlab download` fetches, whose they are, and which folder each has. */
import { indexBy } from "../../base/index-by";
import type { ClassFile, Repository } from "../../grade/platforms/downloaded/class-file";
import type { Enrolled } from "../../grade/roster/roster";
import { isNoTeam, teamKey } from "../../grade/roster/table/person";
import { studentKey } from "../../grade/student";
import { fullLabelsOf } from "../../grade/students/match/match";
import { foldName } from "../../submission/file-name";
import { takeFolderName } from "../file-names";

/** Returns the same text for a repository's HTTPS and SSH addresses, without any password. */
function placeOf(address = ""): string {
  const bare = address.replace(/^(\w+:\/\/)?([^/]*@)?|(\/?\.git)?\/*$/g, "");
  return foldName(bare.replace(":", "/"));
}

/**
 * Returns each repository with its students. One that nobody has any more is listed too, because she may return.
 *
 * Attempts stay with their address. If the roster no longer has that address, they stay with their student.
 *
 * @param present the names in the class folder
 */
export function assignRepositories(
  students: readonly Enrolled[],
  previous: ClassFile | undefined,
  present: readonly string[],
): Map<Repository, Enrolled[]> {
  const known = previous?.git?.repositories ?? [];
  const owners = new Map(known.map((each): [Repository, Enrolled[]] => [each, []]));
  const byPlace = indexBy(known, "place");
  const byFolder = indexBy(known, "folder");
  const lastFolders = new Map(previous?.students.map(({ user, folder = "" }) => [user, folder]));
  const listed = Map.groupBy(students, ({ repository }) => placeOf(repository));
  const taken = new Set([...present, ...byFolder.keys()].map(foldName));
  const formerOf = (student: Enrolled): Repository[] =>
    [byFolder.get(lastFolders.get(studentKey(student))!) ?? []].flat().filter(({ place }) => !listed.has(place));
  for (const [place, members] of listed) {
    if (place === "") continue;
    const repository = byPlace.get(place) ??
      members.flatMap(formerOf).at(0) ?? { place, folder: takeFolderName(labelOf(members), taken) };
    // A fetch from the old address says nothing about the new one.
    if (repository.place !== place) Object.assign(repository, { place, fetched: undefined });
    owners.set(repository, members);
  }
  for (const student of listed.get("") ?? []) for (const each of formerOf(student)) owners.get(each)!.push(student);
  for (const [repository, members] of owners) repository.problem = whyNotShared(members);
  return owners;
}

function isTeam([first, ...others]: readonly Enrolled[]): boolean {
  return (
    others.length > 0 && !isNoTeam(first.team) && others.every(({ team }) => teamKey(team) === teamKey(first.team))
  );
}

function labelOf(members: readonly Enrolled[]): string {
  if (isTeam(members)) return members[0].team;
  return members.map(({ login, id, name }) => login.replace(/@.*/, "") || name || id).join(" ");
}

function whyNotShared(members: readonly Enrolled[]): string | undefined {
  if (members.length < 2 || isTeam(members)) return undefined;
  return `${fullLabelsOf(members)} have the same repository, but aren't one team. Correct the roster, and run raftlab download again.`;
}
