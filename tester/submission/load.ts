/** Loads a compiled submission with the engine for its language. */
import type { Bootable } from "../engine/realm/mailbox";
import type { Program } from "../engine/realm/program";
import { LoadedProgram } from "../engine/realm/realm";
import { languageOf } from "./languages";

/**
 * Loads a program. A program with an empty script has no language, and is used only to check the machine.
 * @throws Error if the engine rejects it
 */
export function loadProgram(program: Program): Bootable {
  const language = program.script === "" ? undefined : languageOf(program);
  return language?.load(program) ?? new LoadedProgram(program);
}
