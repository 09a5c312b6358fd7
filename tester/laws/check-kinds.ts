/** Looks up the kind of a law or a demand. */
import type { DemandName } from "../engine/trace/event";
import { DEMANDS } from "./demands";
import type { CheckKind, Law } from "./law";

/** @param laws all laws of the run. A name that isn't among them is that of a demand. */
export function kindOfCheck(name: string, laws: readonly Law[]): CheckKind {
  const check = laws.find((law) => law.name === name) ?? DEMANDS[name as DemandName];
  return check?.kind ?? "wrong result";
}

/** Returns the names of the laws and demands of this kind. */
export function checksOfKind(kind: CheckKind, laws: readonly Law[]): string[] {
  const names = [...laws.map(({ name }) => name), ...Object.keys(DEMANDS)];
  return names.filter((name) => kindOfCheck(name, laws) === kind);
}
