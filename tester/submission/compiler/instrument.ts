/** Instruments a compiled script to count its steps and record its branches. */
import { parse } from "acorn";
import type { Branch } from "../../engine/realm/program";
import { Positions, withShifts } from "../../engine/realm/source-map";
import { BranchNotes } from "./branch-notes";
import { withInsertions } from "./insertions";
import { stepCounts } from "./step-count";

interface Instrumented {
  text: string;
  map: string;
  /** The name of the step counter. It is the prefix of all other inserted names, and appears nowhere in the submission. */
  name: string;
  branches: Branch[];
}

/**
 * V8 quotes the first 111 characters of a function in some errors. Every function starts with the counter's name, so a long name
 * hides the code.
 */
const QUOTED_CHARS = 128;

/** @param isSecret if true, errors must not reveal any part of a function except its parameters */
export function instrument(script: string, map: string, isSecret = false): Instrumented {
  let name = isSecret ? "$steps".padEnd(QUOTED_CHARS, "_") : "$steps";
  while (script.includes(name)) name += "$";
  const tree = parse(script, { ecmaVersion: 2022, locations: true });
  const { branches, insertions } = new BranchNotes(tree, name, new Positions(map));
  const { text, shifts } = withInsertions(script, [...insertions, ...stepCounts(tree, script, name)]);
  return { text, map: withShifts(map, shifts), name, branches };
}
