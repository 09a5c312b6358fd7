import type { Changed, Variant } from "../change";
import type { Lab } from "../../../tester/course/registry";

/** A correct program that is the reference written in a different way. */
export interface Style extends Variant {
  /** The lab parts that this style supports. */
  labs: readonly Lab[];
}

export const LAB_2: readonly Lab[] = ["2a", "2b", "2c", "2d"];

/** Rewrites a program in a style. The program's own changes apply first, so they needn't know about the style. */
export function inStyle<C extends Changed>(program: C, { name, changes }: Style): C {
  return { ...program, name: `${program.name}@${name}`, changes: [...program.changes, ...changes] };
}
