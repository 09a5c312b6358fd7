/** Copies the built kit for long measurements, so that a rebuild doesn't affect them. */
import { cpSync, existsSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { BUILT, builtPath } from "../../../tester/base/outputs";
import { kitRoot } from "../../../tester/base/kit-root";
import { readBuiltFile, RUN_FILES } from "../../../tester/run/kit-identity";
import { sha256 } from "../../../tester/base/platform/sha256";
import { rename } from "../../../tester/base/platform/rename.cjs";

/** The folder for the journals and kit copies that are reused between commands. */
export const MATRIX_FOLDER = join(kitRoot(), BUILT, "matrix");

/**
 * Copies the kit to a folder named by a hash of its files. The usual kit hash won't do, as it ignores failure messages.
 */
export function frozenKit(): string {
  const folder = join(MATRIX_FOLDER, `kit-${sha256(RUN_FILES.map((file) => readBuiltFile(file))).slice(0, 12)}`);
  if (existsSync(folder)) return folder;
  const draft = `${folder}.${process.pid}`;
  mkdirSync(join(draft, BUILT), { recursive: true });
  for (const file of RUN_FILES) cpSync(join(kitRoot(), builtPath(file)), join(draft, builtPath(file)));
  cpSync(join(kitRoot(), "package.json"), join(draft, "package.json"));
  try {
    rename(draft, folder);
  } catch {
    // Another command created the same copy first.
    rmSync(draft, { recursive: true });
  }
  return folder;
}
