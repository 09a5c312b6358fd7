import type { DemandName } from "../engine/trace/event";
import type { Law } from "./law";
import type { Violation } from "./violation";

/** The demands that count as safety laws, whose violation caps a lab part's score. The others require progress or speed. */
const SAFETY_DEMANDS: readonly string[] = [
  "no-leader-without-majority",
  "no-commit-without-majority",
  "no-answer-without-majority",
  "index-of-start",
] satisfies DemandName[];

/**
 * Whether a violation shows a wrong result, rather than a program that is slow, wasteful or stuck.
 * @param laws all laws of the run. A violation whose name isn't among them is an unmet demand.
 */
export function breaksSafety({ law: name }: Pick<Violation, "law">, laws: readonly Law[]): boolean {
  const law = laws.find((each) => each.name === name);
  return law === undefined ? SAFETY_DEMANDS.includes(name) : law.isSafety !== false;
}
