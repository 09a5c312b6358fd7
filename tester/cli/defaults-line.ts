/**
 * Answers a course whose settings still export `defaults`, which named the release whose tests and rules it got. Every
 * course now gets today's, so a course that asked for much older ones must decide before it tests or publishes.
 */
import type { Command } from "commander";
import { SETTINGS_FILE } from "../base/kit-root";
import { line } from "../base/text/shown";
import { UsageError } from "../base/usage-error";
import { sayToStderr } from "./say";

/** The releases whose defaults are today's. */
const HARMLESS: readonly unknown[] = ["0.11", "0.12"];

const TESTS_OR_PUBLISHES =
  /^(test|rehearse|fixed|search|explore|mutants|grade|grade-one|worker|hunt|dialects|handout|site|bundle)$/;

function testsOrPublishes(command: Command): boolean {
  // Without a class, `grade` only adjusts stored grades.
  return TESTS_OR_PUBLISHES.test(command.name()) && !(command.name() === "grade" && command.args.length === 0);
}

/** @throws UsageError if the release that `defaults` names had other tests or rules */
export function requireTodaysDefaults(defaults: unknown): void {
  if (defaults === undefined || HARMLESS.includes(defaults)) return;
  throw new UsageError(
    `${SETTINGS_FILE} asks for the defaults of ${JSON.stringify(defaults)}, but raftlab has only today's tests and rules. ` +
      "To use those, delete the line with `defaults`. To keep the old ones, pin your earlier raftlab in package.json.",
  );
}

/** @throws UsageError if the command would give other results than the release that `defaults` names */
export function checkDefaultsLine(defaults: unknown, command: Command): void {
  if (HARMLESS.includes(defaults))
    sayToStderr(line`"defaults" in raftlab.config.ts has no effect, so you can delete that line.`);
  if (testsOrPublishes(command)) requireTodaysDefaults(defaults);
}
