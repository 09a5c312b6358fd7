/**
 * Reads the kit's package.json and lock file, and derives smaller ones for a grader or tester that needs only some
 * packages.
 */
import { packagesFor } from "../base/outputs";
import { formatJsonFile } from "../base/text/json";
import { readJson } from "../base/read-text";
import { kitVersion } from "../run/kit-identity";
import { deriveLock, type LockFile } from "./lock-part";

type PackageVersions = Readonly<Record<string, string>>;

/** The part of the kit's package.json that a handout reads or changes. */
export interface KitManifest {
  version: string;
  license: string;
  bin: object;
  engines: object;
  exports: Record<string, unknown>;
  scripts: PackageVersions;
  overrides: PackageVersions;
}

export function kitManifest(kit: string): KitManifest {
  return readJson(kit, "package.json") as KitManifest;
}

export function kitLock(kit: string): LockFile {
  return readJson(kit, "package-lock.json") as LockFile;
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

/** Returns a grader's package.json and its lock file, keyed by name. */
export function graderManifests(kit: string): Record<string, string> {
  const lock = kitLock(kit);
  const identity = { name: "raftlab", version: kitVersion() };
  const dependencies = versionsOf(packagesFor("gradescope"), lock);
  const derived = deriveLock({ version: identity.version, dependencies }, lock);
  return {
    "package.json": formatJsonFile({ ...identity, private: true, dependencies }),
    "package-lock.json": formatJsonFile({ ...identity, requires: true, ...derived }),
  };
}
