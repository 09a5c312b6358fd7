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
 * Returns each repository with its students, after whom its folder is named.
 *
 * Attempts stay with their address, because a student's old one may have been somebody else's. If her cell is emptied,
 * she keeps the repository that she had.
 *
 * @param present the names in the class folder
 */
export function assignRepositories(
  students: readonly Enrolled[],
  previous: ClassFile | undefined,
  present: readonly string[],
): Map<Repository, Enrolled[]> {
  const known = previous?.git?.repositories ?? [];
  const byPlace = indexBy(known, "place");
  const listed = new Set(students.map(({ repository }) => placeOf(repository)));
  const unlisted = new Map(known.filter(({ place }) => !listed.has(place)).map(({ folder, place }) => [folder, place]));
  const formerPlaces = new Map(previous?.students.map(({ user, folder = "" }) => [user, unlisted.get(folder)]));
  const owners = Map.groupBy(students, (each) => placeOf(each.repository) || formerPlaces.get(studentKey(each)) || "");
  const taken = new Set(present.map(foldName)).difference(new Set(known.map(({ folder }) => foldName(folder))));
  const places = [...owners.keys()].filter(Boolean).sort();
  const repositoryAt = (place: string, members: Enrolled[]): Repository => {
    const { fetched, failure = fetched ? undefined : "no download has reached it" } = byPlace.get(place) ?? {};
    const state = members[0].repository && { fetched, failure };
    return { place, folder: takeFolderName(labelOf(members), taken), ...state, problem: whyNotShared(members) };
  };
  return new Map(places.map((place) => [repositoryAt(place, owners.get(place)!), owners.get(place)!]));
}

function isTeam([first, ...others]: readonly Enrolled[]): boolean {
  return !isNoTeam(first.team) && others.every(({ team }) => teamKey(team) === teamKey(first.team));
}

function labelOf(members: readonly Enrolled[]): string {
  if (isTeam(members)) return members[0].team;
  return members.map(({ login, id, name }) => login.replace(/@.*/, "") || name || id).join(" ");
}

function whyNotShared(members: readonly Enrolled[]): string | undefined {
  if (members.length < 2 || isTeam(members)) return undefined;
  return `${fullLabelsOf(members)} have the same repository, but aren't one team. Correct the roster, and run raftlab download again.`;
}
