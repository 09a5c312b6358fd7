/**
 * Scores the lines of a turn by how likely each is to matter for the finding. The score only decides what fits on the screen. The
 * weights were fitted on generated mutants (docs/internals/design/failures.md#the-lines-that-ran).
 */
import type { RanEvent, RanLine } from "./lines-that-ran";
import { isSameFunction } from "./ran-line";

const PRINTS = /^\s*(if \(\w*debug\w*\) )?(console\.\w+|(this\.)?(debug\w*|trace|dprintf|log))\(/i;

/** For each topic, a pattern that matches it in a finding's text and a pattern that matches it in source code. */
const SUBJECTS: readonly (readonly [said: RegExp, written: RegExp])[] = [
  [/\b(term|view|ballot)/, /term|view|ballot/i],
  [/\bvot/, /vote|grant/i],
  [/\b(index|entr|log|slot)/, /index|entr|\blog|slot/i],
  [/\b(sav|restart|disk)/, /save|persist|disk|restore/i],
  [/\b(timer|timeout|heartbeat)/, /time|deadline|heartbeat/i],
  [/\bsnapshot/, /snap|included|base|offset/i],
  [/\bcommit/, /commit|match/i],
  [/\bappl/, /appl/i],
  [/\b(lead|follower|candidate|primary)/, /role|state|status|leader|follower|candidate/i],
  [/\bmajority/, /majority|quorum|\/ 2|\* 2/i],
];

const OPERATORS = /[<>]=?(?= )|[=!]==?|&&|\|\||\+\+|--| [-+]=? |\[[^\]]/g;
const CHANGES = /^\s*[\w.#[\]]*[.\]][\w#]* ?([-+]?= |\+\+|--)|\.(push|splice|set|add|delete)\(/;

/** Returns the fraction of the sentence's topics that also appear in the code. */
function closeness(code: string, sentence: string): number {
  const subjects = SUBJECTS.filter(([said]) => said.test(sentence));
  return subjects.filter(([, written]) => written.test(code)).length / Math.max(1, subjects.length);
}

/**
 * Returns a line's score. A helper's return line scores nearly as high as the condition that calls the helper, because a line
 * like `if (this.hasMajority())` says little on its own.
 * @param turn the index of `event` among the finding's turns, which are ordered by relevance
 */
export function weightOf(line: RanLine, event: RanEvent, turn: number): number {
  const own = ownWeight(line, event, turn);
  const { name } = line.within;
  if (name === undefined || !/^\s*return\b/.test(line.text)) return own;
  const isAsking = ({ outcome, text }: RanLine): boolean => outcome !== undefined && testIn(text).includes(`${name}(`);
  const tests = event.lines.filter((other) => isAsking(other) && !isSameFunction(line, other));
  return Math.max(own, ...tests.map((test) => ownWeight(test, event, turn) - 0.5));
}

/** Returns a line's condition, without the statement that follows it. */
function testIn(text: string): string {
  return text.replace(/\) (?=[\w{]).*/, ")");
}

function ownWeight(line: RanLine, { lines, finding }: RanEvent, turn: number): number {
  const { text, share, rare, outcome, part, within } = line;
  const terms: [weight: number, value: number | boolean][] = [
    [0.6, -Math.log(share)],
    [1.5, rare === true],
    [0.3, lines.some((other) => other.rare && isSameFunction(line, other))],
    [outcome === "false" ? 0.6 : 1.3, outcome !== undefined],
    [1.8, closeness(text, finding.what)],
    [1.1, closeness(text, finding.words)],
    [0.9, closeness(within.name ?? "", `${finding.words} ${finding.what}`)],
    [1.1, Math.log(1 + (text.match(OPERATORS)?.length ?? 0))],
    [1.2, CHANGES.test(text)],
    [2, finding.what.split(/\W+/).includes(within.name ?? " ")],
    [-1, part === "head"],
    [-0.8, turn],
    [-10, PRINTS.test(text)],
  ];
  return terms.reduce((sum, [weight, value]) => sum + weight * Number(value), 0);
}
