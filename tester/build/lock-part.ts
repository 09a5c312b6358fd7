/**
 * Derives the lock file of a handout or a grading bundle from the kit's package-lock.json, so that they install the
 * tested versions. This needs no network.
 *
 * A handout's lock file has all of jest's dependencies, including Babel, which only coverage and inline snapshots load.
 * Leaving those out would save a third of the packages, but breaks `jest --coverage` and `npm ls`.
 */
import { sortBy } from "../base/sort-by";

/** npm's lock file, version 3. */
export interface LockFile {
  lockfileVersion: number;
  packages: Readonly<Record<string, LockedPackage>>;
}

type Versions = Readonly<Record<string, string>>;

interface LockedPackage {
  /** The real name of a package that is installed under an alias. */
  name?: string;
  version?: string;
  dev?: boolean;
  devOptional?: boolean;
  dependencies?: Versions;
  optionalDependencies?: Versions;
  peerDependencies?: Versions;
  peerDependenciesMeta?: Readonly<Record<string, { optional?: boolean }>>;
}

/** Returns the members of a record whose key passes the test. */
export function filterByKey<T>(
  record: Readonly<Record<string, T>>,
  shouldInclude: (name: string) => boolean,
): Record<string, T> {
  return Object.fromEntries(Object.entries(record).filter(([name]) => shouldInclude(name)));
}

/** Resolves a package as Node does: first in the node_modules of the package at `from`, then in those above it. */
function resolvePackage(name: string, from: string, packages: LockFile["packages"]): string {
  const path = `${from && `${from}/`}node_modules/${name}`;
  if (path in packages) return path;
  if (from === "") throw new Error(`package-lock.json has no package ${name}`);
  return resolvePackage(name, from.slice(0, Math.max(0, from.lastIndexOf("/node_modules/"))), packages);
}

/** Drops a package's `dev` flags, since the derived manifest needs it at run time. */
function forRuntime({ dev: _, devOptional: __, ...locked }: LockedPackage): LockedPackage {
  return locked;
}

/**
 * Returns the part of a lock file that a manifest with fewer dependencies needs, with the same versions and hashes.
 *
 * @param top the lock file's entry for the manifest itself
 * @throws Error if the lock doesn't have one of the dependencies
 */
export function deriveLock(top: LockedPackage, { lockfileVersion, packages }: LockFile): LockFile {
  const needed = new Map([["", top]]);
  // The map grows during the loop.
  for (const [from, own] of needed) {
    const peers = filterByKey(own.peerDependencies ?? {}, (name) => !own.peerDependenciesMeta?.[name]?.optional);
    for (const name of Object.keys({ ...own.dependencies, ...own.optionalDependencies, ...peers })) {
      const path = resolvePackage(name, from, packages);
      if (!needed.has(path)) needed.set(path, forRuntime(packages[path]));
    }
  }
  return { lockfileVersion, packages: Object.fromEntries(sortBy(needed, ([path]) => path)) };
}
