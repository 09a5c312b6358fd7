/** Measurements that consist of several invocations of `raftlab mutants`. Each invocation resumes after an interrupt. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { inTurn, raftlab, RESULTS, say } from "../commands";

/** The options that select the mutants that the tests must catch. */
const WRONG = ["--no-variants", "--owed"];

const BASES = Array.from({ length: 10 }, (_, i) => 1 + 1_000 * i);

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

/** Checks that each buggy Raft fails at least three runs of the grade tier. The check is repeated with ten base seeds. */
export function checkMargins(): number {
  const fileOf = (base: number): string => join(kitRoot(), RESULTS, `grade-${base}.json`);
  return inTurn(BASES, (base) => {
    say(`Seeds from ${base}:`);
    // To save most of the time, start with the tests that caught each program under the first base seed.
    const first = base !== BASES[0] && existsSync(fileOf(BASES[0])) ? ["--start-with", fileOf(BASES[0])] : [];
    const options = ["--tier", "grade", "--until", "third", "--base", String(base), "--json", fileOf(base)];
    return raftlab("mutants", ...WRONG, ...options, ...first);
  });
}

/** Measures which tests catch each mutant, and writes the credits that determine the tests' points. */
export function measureWeights(): number {
  return raftlab("mutants", ...WRONG, "--tier", "quick", "--weights", "solutions-private/evidence/credits.json");
}
