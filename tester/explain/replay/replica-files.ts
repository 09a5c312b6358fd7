/**
 * Separates a submission's files into those of the replica (such as Raft) and those of the service built on it, so that
 * a report about the service shows only the service's code.
 */
import { protocolIn } from "../../protocols/protocols";
import type { Recording } from "./recording";

const IMPORT = /^(?!\s*import type\b).*\bfrom\s*["'](\.[^"']*?)(?:\.[jt]s)?["']/;
/** A line that imports a whole package. Its path ends with the package's folder. */
const PACKAGE_IMPORT = /^\s*(?:import\s+)?(?:[\w.]+\s+)?"([^"]+\/[^"]+)"\s*(?:\/\/.*)?$/;

function resolve(from: string, relative: string): string {
  const parts = from.split("/").slice(0, -1);
  for (const part of relative.split("/"))
    if (part === "..") parts.pop();
    else if (part !== ".") parts.push(part);
  return parts.join("/");
}

/** Returns the files in which the handlers of the clients' requests begin. */
function handlerFiles({ events, lines, servers }: Recording): Set<string> {
  const arrivals = events.filter((event) => event.kind === "deliver" && event.from >= servers);
  const turns = arrivals.flatMap(({ n }) => lines.turnAt(n) ?? []);
  return new Set(turns.flatMap((turn) => lines.branchesOf(turn).at(0)?.file ?? []));
}

/**
 * Returns the replica's file or package, and all that it imports. A replica may import a type from its service, so a
 * handler's file never counts.
 */
export function findReplicaFiles(run: Recording): ReadonlySet<string> {
  const { texts } = run.structure;
  const stem = protocolIn(run.events).replica.file.replace(/\.\w+$/, "");
  const handlers = handlerFiles(run);
  const files = new Set([...texts.keys()].filter((file) => file.startsWith(stem)));
  for (const file of files) {
    const paths = texts.get(file)!.flatMap((line) => IMPORT.exec(line)?.[1] ?? []);
    const imported = paths.map((path) => resolve(file, path)).flatMap((path) => [`${path}.ts`, `${path}/index.ts`]);
    const packages = texts.get(file)!.flatMap((line) => PACKAGE_IMPORT.exec(line)?.[1] ?? []);
    const isInPackage = (each: string) => packages.some((path) => path.endsWith(`/${resolve(each, ".")}`));
    for (const each of [...imported, ...[...texts.keys()].filter(isInPackage)])
      if (texts.has(each) && !handlers.has(each)) files.add(each);
  }
  return files;
}
