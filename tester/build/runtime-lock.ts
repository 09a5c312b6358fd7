/**
 * Reads the kit's package.json and lock file, and derives smaller ones for a grader or tester that needs only some
 * packages.
 */
import { formatJsonFile } from "../base/text/json";
import { readJson } from "../base/read-text";
import { deriveLock, type LockFile } from "./lock-part";

type PackageVersions = Readonly<Record<string, string>>;

/** The part of the kit's package.json that a handout reads or changes. */
export interface KitManifest {
  name: string;
  version: string;
  description: string;
  license: string;
  bin: object;
  engines: object;
  exports: Record<string, unknown>;
  scripts: PackageVersions;
  dependencies: PackageVersions;
  devDependencies: PackageVersions;
  overrides: PackageVersions;
}

export function kitManifest(kit: string): KitManifest {
  return readJson(kit, "package.json") as KitManifest;
}

export function kitLock(kit: string): LockFile {
  return readJson(kit, "package-lock.json") as LockFile;
}

export interface RuntimeManifests {
  manifest: {
    name: string;
    version: string;
    private: true;
    dependencies: PackageVersions;
  };
  lock: LockFile;
}

/** Returns these packages with their locked versions. @throws Error if the lock doesn't have one of them */
export function versionsOf(names: readonly string[], { packages }: LockFile): PackageVersions {
  const versionOf = (name: string): string => {
    const found = packages[`node_modules/${name}`];
    if (found === undefined) throw new Error(`package-lock.json has no package ${name}`);
    return found.name === undefined ? found.version! : `npm:${found.name}@${found.version}`;
  };
  return Object.fromEntries(names.map((name) => [name, versionOf(name)]));
}

/**
 * Returns a manifest with these packages, and the matching part of the lock. @throws Error if the lock lacks one of
 * them
 */
export function runtimeManifests(version: string, packages: readonly string[], lock: LockFile): RuntimeManifests {
  const dependencies = versionsOf(packages, lock);
  const manifest = { name: "raftlab", version, private: true, dependencies } as const;
  return { manifest, lock: deriveLock({ version, dependencies }, lock) };
}

export function manifestFiles({ manifest, lock }: RuntimeManifests): Record<string, string> {
  return {
    "package.json": formatJsonFile(manifest),
    "package-lock.json": formatJsonFile({ name: manifest.name, version: manifest.version, requires: true, ...lock }),
  };
}
