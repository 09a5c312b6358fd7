/** Distinguishes safety laws from the others. Violating a safety law caps the score of the lab part. */
import type { DemandName } from "../engine/trace/event";
import type { Law } from "./law";
import type { Violation } from "./violation";

/** These demands require that something never happens. The others require progress or efficiency. */
const SAFETY_DEMANDS: readonly string[] = [
  "no-leader-without-majority",
  "no-commit-without-majority",
  "no-answer-without-majority",
  "index-of-start",
] satisfies DemandName[];

/**
 * Whether a violation shows a wrong result, rather than a program that is slow, wasteful or stuck.
 * @param laws all laws of the run. An unmet demand matches none of them, because it is reported under its own name.
 */
export function breaksSafety({ law: name }: Pick<Violation, "law">, laws: readonly Law[]): boolean {
  const law = laws.find((each) => each.name === name);
  return law === undefined ? SAFETY_DEMANDS.includes(name) : law.isSafety !== false;
}
