import type { DemandName } from "../engine/trace/event";
import { DEMANDS } from "./demands";
import type { Law } from "./law";
import type { Violation } from "./violation";

/**
 * Whether a violation shows a wrong result, rather than a program that is slow, wasteful or stuck.
 *
 * @param laws all laws of the run. A violation whose name isn't among them is an unmet demand.
 */
export function breaksSafety({ law: name }: Pick<Violation, "law">, laws: readonly Law[]): boolean {
  const law = laws.find((each) => each.name === name);
  return law === undefined ? DEMANDS[name as DemandName]?.isSafety === true : law.isSafety !== false;
}
