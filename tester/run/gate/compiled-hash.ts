import { getOrInsert } from "../../base/get-or-insert";
import { sha256 } from "../../base/platform/sha256";
import type { Program } from "../../engine/runtime/program";
import { languageOf } from "../../submission/languages";

/** A grade asks for a program's hash three times in each lab part, and a program may have several megabytes. */
const hashes = new WeakMap<Program, string>();

/**
 * Returns the hex SHA-256 of everything in a program that affects a run. Programs with equal hashes get equal verdicts,
 * though source positions may differ. If a script embeds its own line numbers, moving a line changes the hash.
 *
 * The hash covers the exact script, because a program can read its own text. So the compiler removes comments, instead
 * of the hash skipping them. A comment still changes the hash if it changes esbuild's line breaks, or moves
 * lines in another language.
 */
export function hashCompiledProgram(program: Program): string {
  const { role, protocol, replica, service, isHunt, script } = program;
  const identity = [role, protocol, replica, service, isHunt, languageOf(program)?.identityOf(program)];
  return getOrInsert(hashes, program, () => sha256([JSON.stringify(identity), script]));
}
