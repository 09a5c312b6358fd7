/** Respells a line of Go as in TypeScript, so that one pattern finds an action in both. A line of TypeScript keeps its meaning. */

/** An `if` or a `for` with only a condition, unless that is in parentheses. An `if` may start with a statement. */
const HEADER = /^([\s}]*(?:else )?)(?:if (?!\(.*\) \{)([^;]*; )?(.*)|for (?!\(|await |.*\brange\b)([^;]+)) \{\s*$/;

export function respelled(code: string): string {
  return code
    .replace(HEADER, (whole, start: string, first = "", test?: string, loopTest?: string) => {
      if (/^\(.*\) \w/.test(test ?? "")) return whole;
      return test === undefined ? `${start}while (${loopTest}) {` : `${start}if (${first}${test}) {`;
    })
    .replaceAll(" := ", " = ")
    .replace(/ ([=!]=) /g, " $1= ")
    .replace(/(?<![\w.])len\(([\w.]+)\)/g, "$1.length")
    .replace(/(?<![\w.])([\w.]+) = append\(\1, /, "$1.push(");
}
