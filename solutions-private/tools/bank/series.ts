/**
 * Measurements that consist of several invocations of `raftlab mutants`. Each invocation resumes after an interrupt.
 */
import { resolve } from "node:path";
import { inTurn, raftlab } from "../commands";

/** The options that select the mutants that the tests must catch. */
const WRONG = ["--no-variants", "--owed"];

/** Prints the verdicts, first failing seeds and laws that differ in another checkout. */
export function compareWith(checkout: string): number {
  const parts = [
    [...WRONG, "--until", "first", "--tier", "grade"],
    ["--variants", "--tier", "quick"],
    // Only the reference gets many seeds. Its failures are the rarest, so it takes many runs to see a difference.
    ["reference", "--variants", "--seeds", "200"],
  ];
  return inTurn(parts, (options) => raftlab("mutants", ...options, "--against", resolve(checkout)));
}

/** Measures which tests catch each mutant, and writes the credits that determine the tests' points. */
export function measureWeights(): number {
  return raftlab("mutants", ...WRONG, "--tier", "quick", "--weights", "solutions-private/evidence/credits.json");
}
