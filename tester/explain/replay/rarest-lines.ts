/**
 * Shortens a listing of the lines that ran for a request, for a failure report. It keeps the lines that ran least often
 * in the whole run, because those are most specific to the request.
 */
import { isSameFunction, type StepLine } from "./ran-line";

const JUMP = /\b(return|continue|break|case)\b/;

/**
 * Keeps the `count` lines that ran in the fewest turns, in their order, and the first line of each of their functions.
 * Among equally rare lines, a condition comes first, then a jump, and then the later line. A condition that was never
 * true comes last.
 */
export function rarestLines(lines: readonly StepLine[], count: number): StepLine[] {
  const decisiveness = ({ outcome, text }: StepLine) => 2 * Number(outcome !== undefined) + Number(JUMP.test(text));
  const body = lines.filter(({ part }) => part !== "head").reverse();
  const rarest = body
    .sort((a, b) => Number(a.isIdle) - Number(b.isIdle) || a.turns - b.turns || decisiveness(b) - decisiveness(a))
    .slice(0, count);
  return lines.filter((line) =>
    line.part === "head" ? rarest.some((each) => isSameFunction(each, line)) : rarest.includes(line),
  );
}
