import type { Bootable } from "../engine/runtime/mailbox";
import type { Program } from "../engine/runtime/program";
import { LoadedProgram } from "../engine/runtime/realm";
import { languageOf } from "./languages";

/**
 * Loads a program with the engine for its language. An empty script, which only checks the machine, has no language.
 *
 * @throws Error if the engine rejects the program
 */
export function loadProgram(program: Program): Bootable {
  const language = program.script === "" ? undefined : languageOf(program);
  return language?.load(program) ?? new LoadedProgram(program);
}
