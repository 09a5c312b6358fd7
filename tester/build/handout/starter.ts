/**
 * Chooses the starter files that a handout gets for the released lab parts. Here, a lab part's
 * `gaps` are the starter files that students must complete.
 *
 * Students get only the files that a lab part declares, and what those import: its gaps, and the files that its tests
 * load. Any other file in starter/ may be a solution. A part that depends on an unreleased one brings the files of
 * both.
 */
import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { unique, without } from "../../base/lists";
import { isFile } from "../../base/disk";
import { UsageError } from "../../base/usage-error";
import {
  defaultProtocol,
  labNames,
  labPart,
  mainProtocol,
  partsBelow,
  protocolOfLab,
  runsOnAnyReplica,
} from "../../course/registry";
import { entriesOf } from "../../engine/runtime/entries";
import { interfaceOf } from "../../run/gate/compile";
import type { Release } from "../course-sources/release";
import { collectImportClosure } from "../sources";

const STARTER = "starter";
const SETTINGS = `${STARTER}/tsconfig.json`;

/** Whether students write code in this file. The starter's tsconfig.json belongs to the kit. */
export function isStudentFile(path: string): boolean {
  return path.startsWith(`${STARTER}/`) && path !== SETTINGS;
}

/** Returns the path that a file of Raft's starter has in another protocol's starter. */
export function inStarterOf(protocol: string, file: string): string {
  return file.replace(`${STARTER}/`, `${STARTER}/${protocol}/`);
}

/** Returns the protocol of a lab part in a release. A service follows the release's, if it has a starter for that. */
export function protocolIn({ root, labs }: Pick<Release, "root" | "labs">, lab: string): string {
  const main = mainProtocol(labs);
  const { gaps } = labPart(lab);
  const hasStarter = gaps.length > 0 && gaps.every((file) => existsSync(join(root, inStarterOf(main, file))));
  return runsOnAnyReplica(lab) && hasStarter ? main : protocolOfLab(lab);
}

/** Returns these lab parts, and all that they build on in this protocol. */
export function withDependencies(labs: readonly string[], protocol?: string): string[] {
  const all = new Set(labs);
  for (const lab of all) for (const below of partsBelow(lab, protocol)) all.add(below);
  return [...all].sort();
}

function checkExists(root: string, file: string): void {
  if (!existsSync(join(root, file)))
    throw new UsageError(`A lab part lists ${file} as a starter file, but that file doesn't exist.`);
}

/**
 * Returns a lab part's starter files. A part that lists none gets those of the first part with the same protocol and
 * role.
 */
export function filesToComplete(lab: string): string[] {
  const gapsBelow = (name: string) => withDependencies([name]).flatMap((each) => labPart(each).gaps);
  const { protocol, role } = labPart(lab);
  const firstSimilarPart = labNames().find(
    (each) => labPart(each).protocol === protocol && labPart(each).role === role,
  );
  return gapsBelow(labPart(lab).gaps.length > 0 ? lab : firstSimilarPart!).concat(gapsBelow(lab));
}

/** Returns a lab part's gaps, and the starter files that its tests load, as far as the starter has them. */
function declaredBy(root: string, lab: string): string[] {
  const { gaps, service } = labPart(lab);
  const protocol = protocolOfLab(lab);
  const folder =
    protocol !== defaultProtocol() && existsSync(join(root, STARTER, protocol)) ? `${STARTER}/${protocol}` : STARTER;
  const loaded = entriesOf(service?.interface ?? "raft", interfaceOf(protocol).replica);
  return [...gaps, ...loaded.map((file) => `${folder}/${file}`).filter((path) => isFile(join(root, path)))];
}

/** Returns all that the lab parts declare. Another protocol's folder has its own copy of a service's files. */
function listDeclared(root: string): string[] {
  const protocols = unique(labNames().map(protocolOfLab));
  const copiesOf = (file: string): string[] =>
    protocols.map((protocol) => inStarterOf(protocol, file)).filter((path) => isFile(join(root, path)));
  const declared = labNames().flatMap((lab) => declaredBy(root, lab));
  return unique([...declared, ...declared.flatMap(copiesOf)]).sort();
}

function listNeeded({ root, labs }: Release): string[] {
  const own = labs.filter((lab) => protocolIn({ root, labs }, lab) === protocolOfLab(lab));
  return [...own.flatMap(filesToComplete), ...withDependencies(own).flatMap((lab) => declaredBy(root, lab))];
}

/** The starter is released in units: a file directly in starter/, or the declared files of one subfolder. */
function unitOf(path: string): string {
  return posix.dirname(path) === STARTER ? path : posix.dirname(path);
}

/** Whether a path is a starter file that only later lab parts need. It is released with those. */
export function isWithheld(release: Release, path: string): boolean {
  if (!isStudentFile(path)) return false;
  const released = listNeeded(release).map(unitOf);
  const later = without(listDeclared(release.root).map(unitOf), released);
  return later.some((unit) => path === unit || path.startsWith(`${unit}/`));
}

/**
 * Returns the starter's paths.
 *
 * @param linked more starter files, which the students' pages link to
 * @throws UsageError if a file is missing
 */
export function selectStarterFiles(release: Release, linked: readonly string[] = []): string[] {
  const { root } = release;
  const needed = listNeeded(release);
  const beside = listDeclared(root).filter((path) => needed.map(unitOf).includes(unitOf(path)));
  for (const file of beside) checkExists(root, file);
  const reached = collectImportClosure(root, [SETTINGS, ...beside, ...linked]);
  return [...reached].filter((path) => path.startsWith(`${STARTER}/`));
}
