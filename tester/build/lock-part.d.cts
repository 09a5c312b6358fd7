/** npm's lock file, version 3. */
export interface LockFile {
  lockfileVersion: number;
  packages: Readonly<Record<string, LockedPackage>>;
}

interface LockedPackage {
  /** The real name of a package that is installed under an alias. */
  name?: string;
  version?: string;
  dependencies?: Readonly<Record<string, string>>;
  optionalDependencies?: Readonly<Record<string, string>>;
}

/** Returns the members of a record for which `isKept` is true. */
export function only<T>(record: Readonly<Record<string, T>>, isKept: (name: string) => boolean): Record<string, T>;

/**
 * Returns the part of a lock file that a manifest with fewer dependencies needs, with the same versions and hashes.
 * @param top the lock file's entry for the manifest itself
 * @param leftOut matches the packages to omit, even if others depend on them
 * @throws Error if the lock doesn't have one of the dependencies
 */
export function lockFor(top: LockedPackage, lock: LockFile, leftOut?: RegExp): LockFile;
