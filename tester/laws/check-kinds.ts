/**
 * Classifies a failed check, which is a law or a demand (progress in time): what kind of evidence it is, and whether it
 * concerns safety. Scoring depends on both.
 */
import type { DemandName } from "../engine/trace/event";
import { DEMANDS } from "./demands";
import type { CheckKind, Law } from "./law";

/** See the fields of {@link Law}. They are independent: an inference may concern safety, and a wrong result may not. */
interface CheckClass {
  kind: CheckKind;
  isSafety: boolean;
}

/** @param laws all laws of the run. A name that isn't among them is that of a demand. */
export function classifyCheck(name: string, laws: readonly Law[]): CheckClass {
  const check = laws.find((law) => law.name === name) ?? DEMANDS[name as DemandName];
  return { kind: check?.kind ?? "wrong result", isSafety: check !== undefined && check.isSafety !== false };
}

/** Returns the names of the laws and demands of this kind. */
export function checksOfKind(kind: CheckKind, laws: readonly Law[]): string[] {
  const names = [...laws.map(({ name }) => name), ...Object.keys(DEMANDS)];
  return names.filter((name) => classifyCheck(name, laws).kind === kind);
}
