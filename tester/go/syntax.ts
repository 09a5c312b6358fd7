/**
 * Recognizes conditions in a line of Go source. The tester needs them when it searches for the line
 * that caused a failure.
 */
import type { Syntax } from "../submission/language";

/** A condition has no parentheses, and may follow a statement. */
const CONDITION = /^([\s}]*(?:else )?(?:if|for) (?:[^;]*; )?)(.+?)( \{.*)?$/;

function conditionIn(line: string): [start: number, end: number] | undefined {
  const found = CONDITION.exec(line);
  return found === null ? undefined : [found[1].length, found[1].length + found[2].length];
}

export const GO_SYNTAX: Syntax = { conditionIn };
