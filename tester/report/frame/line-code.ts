/** Reduces a line of a submission, in any language, to the code that the patterns match. */
import { LANGUAGES } from "../../submission/languages";

const PRINTS =
  /^\s*(if \([\w.]*debug\w*\) )?(console\.\w+|(\w+\.)*(debug\w*|trace|d?print(f|ln)?|logf)|(this\.)?log)\(/i;
/** Longer lines are cut, which bounds the time that a pattern can take. */
const LINE_MAX = 240;

/** Returns a line without its comment, spelled as in TypeScript. A line that only prints counts as empty. */
export function codeOf(text: string): string {
  if (PRINTS.test(text)) return "";
  const code = text.slice(0, LINE_MAX).replace(/\/\/.*/, "");
  return LANGUAGES.reduce((each, { syntax }) => syntax.respelled(each), code).replace(/ ([=!]=) /g, " $1= ");
}

/** Leaves out the statement that follows a condition on the same line. */
export function conditionOf(text: string): string {
  return codeOf(text).replace(/(\bif \(.*?\)) (?=[\w{]).*/, "$1");
}
