/**
 * Writes how many seeds each test has for a grade, and why; or prints the programs that are caught so seldom that more runs
 * should tell how often:
 *
 *   node .raftlab/seeds.js [--seldom] MATRIX...
 *
 * The matrices are those of `raftlab mutants --weights --until cell-third --json`: each program on the tests of its own lab part.
 */
import "../../../../tester/load-course";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../../tester/base/kit-root";
import { labNames, scenariosOf } from "../../../../tester/course/registry";
import { DEFAULT_SEEDS } from "../../../../tester/course/tiers";
import { jsonFile } from "../../../../tester/base/text/json";
import { nameOfCell } from "../matrix/cell";
import { readMatrix } from "../comparison";
import { chooseSeeds, heldOut, killChancesIn, type KillChances } from "./seed-counts";

const TABLE = join(kitRoot(), "tester", "course", "grade-seeds.json");
const REASONS = join(kitRoot(), "solutions-private", "evidence", "seeds.json");

/** Tests as {@link nameOfCell} names them, in the order of the labs. */
const tests = labNames()
  .flatMap(scenariosOf)
  .map(({ lab, name, quick = DEFAULT_SEEDS.quick }) => ({
    test: nameOfCell({ lab, scenario: name }),
    quick,
  }));

const quick = new Map(tests.map((each) => [each.test, each.quick]));
const quickOf = (test: string): number => quick.get(test)!;

function uncaughtIn({ chances }: KillChances): string[] {
  return [...chances].filter(([, own]) => own.size === 0).map(([program]) => program);
}

/** Programs that no run catches, or for which a test would have more seeds. */
function seldomCaughtIn(known: KillChances): string[] {
  return [...uncaughtIn(known), ...[...chooseSeeds(known, quickOf).values()].flatMap((each) => each.for)];
}

/** @returns what to tell */
function write(known: KillChances, kit: string): string {
  const counts = chooseSeeds(known, quickOf);
  const chosen = tests.flatMap(({ test }) => (counts.has(test) ? [{ test, ...counts.get(test)! }] : []));
  const missedOfThoseHeldOut = Number(heldOut(known, quickOf).toFixed(2));
  const uncaught = uncaughtIn(known);
  const more = Object.fromEntries(chosen.filter((each) => each.for.length > 0).map((each) => [each.test, each.for]));
  writeFileSync(TABLE, jsonFile(Object.fromEntries(chosen.map(({ test, seeds }) => [test, seeds]))));
  writeFileSync(REASONS, jsonFile({ kit, programs: known.chances.size, missedOfThoseHeldOut, uncaught, more }));
  const runs = chosen.reduce((sum, { seeds }) => sum + seeds, 0);
  return [
    `${chosen.length} tests, ${runs} runs.`,
    `Of ${known.chances.size} wrong programs ${missedOfThoseHeldOut} would be missed by seeds that were chosen without them.`,
    ...(uncaught.length > 0 ? [`Caught on none of the seeds so far: ${uncaught.join(", ")}`] : []),
  ].join("\n");
}

function main(words: readonly string[]): void {
  const matrices = words.filter((word) => word !== "--seldom").map(readMatrix);
  const known = killChancesIn(matrices);
  const told = words.includes("--seldom")
    ? seldomCaughtIn(known).join(" ")
    : write(known, matrices[0].kit.hash.slice(0, 12));
  process.stdout.write(`${told}\n`);
}

main(process.argv.slice(2));
