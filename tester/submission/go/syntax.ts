/** Reads lines of Go for the search for the line that caused a failure. */
import type { Syntax } from "../language";

/** An `if` or a `for` with only a condition, unless that is in parentheses. An `if` may start with a statement. */
const HEADER = /^([\s}]*(?:else )?)(?:if (?!\(.*\) \{)([^;]*; )?(.*)|for (?!\(|await |.*\brange\b)([^;]+)) \{\s*$/;

/** A condition has no parentheses, and may follow a statement. */
const CONDITION = /^([\s}]*(?:else )?(?:if|for) (?:[^;]*; )?)(.+?)( \{.*)?$/;

export function respelled(code: string): string {
  return code
    .replace(HEADER, (whole, start: string, first = "", test?: string, loopTest?: string) => {
      if (/^\(.*\) \w/.test(test ?? "")) return whole;
      return test === undefined ? `${start}while (${loopTest}) {` : `${start}if (${first}${test}) {`;
    })
    .replaceAll(" := ", " = ")
    .replace(/(?<![\w.])len\(([\w.]+)\)/g, "$1.length")
    .replace(/(?<![\w.])([\w.]+) = append\(\1, /, "$1.push(");
}

function conditionIn(line: string): [start: number, end: number] | undefined {
  const found = CONDITION.exec(line);
  return found === null ? undefined : [found[1].length, found[1].length + found[2].length];
}

export const GO_SYNTAX: Syntax = {
  respelled,
  conditionIn,
  withoutReceiver: (code) => code.replace(/^func \([^)]*\)/, ""),
  startsThread: (line) => /^\s*go /.test(line),
  // The folder tells Raft from a service.
  isRaftFile: (path) => /(^|\/)raft[^/]*\//.test(path),
};
