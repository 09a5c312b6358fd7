/** Which mutants can be made in a style, and which of them a sample takes. */
import { createHash } from "node:crypto";
import { inStyle, type Style } from "../../../programs/styles/style";
import { sourcesOf } from "../../../programs/bank";
import type { Changed, Mutant } from "../../../programs/change";
import type { Field } from "../matrix/part";

/** A mutant in a style. */
export interface StyledMutant {
  mutant: Mutant;
  field: Field;
}

/**
 * The mutants that can be made in a style: those whose changes leave alone what the style changes. A sample is the first
 * of them by the hash of their names, so that a new mutant in the bank takes the place of one at most.
 */
export function styledMutants(
  mutants: readonly Mutant[],
  style: Style,
  field: Field,
  sample: number,
): readonly StyledMutant[] {
  const isIn: Field["isIn"] = (scenario) =>
    field.isIn(scenario) && style.exempt?.includes(`${scenario.lab}/${scenario.name}`) !== true;
  const own = mutants.filter(({ lab }) => style.labs.includes(lab)).map((mutant) => inStyle(mutant, style));
  return (style.mutants ?? own)
    .map((mutant) => ({ order: sha256(mutant.name.split("@")[0]), mutant }))
    .filter(({ mutant }) => canBeMade(mutant))
    .sort((a, b) => (a.order < b.order ? -1 : 1))
    .slice(0, sample)
    .map(({ mutant }) => ({ mutant, field: { ...field, isIn } }));
}

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

export function canBeMade(changed: Changed): boolean {
  try {
    sourcesOf(changed);
    return true;
  } catch {
    return false;
  }
}
