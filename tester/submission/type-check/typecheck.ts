/**
 * Type-checks a submission, and caches the result until the submission changes.
 *
 * TypeScript 6 alone checks submissions, with the same program and limits in tests, `submit-check` and grades. Its
 * version is part of the kit's hash, and if it can't run, there is no grade. The kit's messages, the check of the
 * required classes and the playground need its API. Version 7 is about twenty times faster, but the two disagree about
 * some programs, so with version 7 as a fast path, one program could earn all points on one machine and none on
 * another.
 */
import { join } from "node:path";
import { builtPath } from "../../base/outputs";
import { WARMED_UP } from "../../base/platform/code-cache";
import { sha256 } from "../../base/platform/sha256";
import { readJson, readText } from "../../base/read-text";
import { writeWholeFile } from "../../base/whole-file";
import { Sources } from "../sources";
import { entriesOf, type ReplicaClass, type RoleInterface } from "../../engine/runtime/entries";
import { kitRoot } from "../../base/kit-root";
import type { TypeErrors } from "./type-errors";
import { checksFolder } from "./checks-folder";
import { DECLARATIONS } from "./declarations";

export type { TypeErrors } from "./type-errors";

function keyOf({ files, notes, problem }: Sources, role: RoleInterface, replica: ReplicaClass, kit: string): string {
  const compiler = require.resolve("typescript/package.json");
  const { version } = readJson(compiler) as { version: string };
  const declarations = DECLARATIONS.map((name) => readText(kit, name));
  // Include the checker's code in the key, because another version of the kit may give a different result.
  const checker = readText(kit, builtPath("typecheck-child.js"));
  const all = [checker, version, role, replica, declarations, files, notes, problem];
  return sha256([JSON.stringify(all)]);
}

function readCache(path: string): TypeErrors | undefined {
  try {
    return readJson(path) as TypeErrors;
  } catch {
    return undefined; // The cache file is missing or truncated, so run the check again.
  }
}

function writeCache(path: string, found: TypeErrors): void {
  try {
    writeWholeFile(path, JSON.stringify(found));
  } catch {
    // The check runs again next time.
  }
}

/** Returns the type errors and interface violations of the submission in `dir`. Its entry files must exist. */
export function typecheck(dir: string, role: RoleInterface, replica: ReplicaClass): TypeErrors {
  const sources = new Sources(dir, replica.file, entriesOf(role, replica));
  const kit = kitRoot();
  const path = join(checksFolder(), `${keyOf(sources, role, replica, kit)}.json`);
  const cached = readCache(path);
  if (cached !== undefined) return cached;
  const found = checkUncached(sources, role, replica);
  writeCache(path, found);
  return found;
}

/** Loads the compiler on demand, because that takes longer than checking a submission. */
export function loadCompiler(): typeof import("./type-errors") {
  // oxlint-disable-next-line typescript/no-require-imports
  return require("./type-errors") as typeof import("./type-errors");
}

/** Like {@link typecheck}, but neither reads nor writes the cache. */
export function checkUncached(submission: string | Sources, role: RoleInterface, replica: ReplicaClass): TypeErrors {
  setImmediate(() => process.emit(WARMED_UP));
  return loadCompiler().findTypeErrors(submission, role, replica, kitRoot());
}
