/** Measures which seeds catch the wrong programs, and writes how many seeds each test has for a grade, and why. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../../tester/base/kit-root";
import { labNames, scenariosOf } from "../../../../tester/course/registry";
import { DEFAULT_SEEDS } from "../../../../tester/course/tiers";
import { jsonFile } from "../../../../tester/base/text/json";
import { EXIT } from "../../../../tester/run/outcome";
import { otherProtocols } from "../../../programs/bank";
import { format, raftlab, RESULTS, say } from "../../commands";
import type { Matrix } from "../matrix/matrix";
import { WRONG } from "../series";
import { nameOfCell } from "../matrix/cell";
import { readMatrix } from "../comparison";
import { chooseSeeds, heldOut, killChancesIn, type KillChances } from "./seed-counts";

const TABLE = join(kitRoot(), "tester", "course", "grade-seeds.json");
const REASONS = join(kitRoot(), "solutions-private", "evidence", "seeds.json");

/** The tests in the order of the labs, named as {@link nameOfCell} names them. */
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

/**
 * Runs a protocol's wrong programs on the tests of their own lab parts. Those that the quick tier seldom catches get more seeds.
 * @returns the matrices, or the exit code of a run that gave none
 */
function measure(protocol: string): Matrix[] | number {
  const matrices: Matrix[] = [];
  const add = (name: string, options: readonly string[]): number => {
    const [credits, kills] = ["credits", "kills"].map((what) => join(kitRoot(), RESULTS, `${what}-${name}.json`));
    const files = ["--weights", credits, "--json", kills];
    const code = raftlab("mutants", ...options, ...WRONG, "--protocol", protocol, "--until", "cell-third", ...files);
    if (code === EXIT.pass) matrices.push(readMatrix(kills));
    return code;
  };
  let code = add(protocol, ["--tier", "quick"]);
  const seldom = code === EXIT.pass ? seldomCaughtIn(killChancesIn(matrices)) : [];
  if (seldom.length > 0) code = add(`${protocol}-seldom`, [...seldom, "--seeds", "9..50"]);
  return code === EXIT.pass ? matrices : code;
}

/** It resumes. @returns the exit code */
export function chooseSeedCounts(): number {
  const matrices: Matrix[] = [];
  for (const protocol of ["raft", ...otherProtocols]) {
    const measured = measure(protocol);
    if (typeof measured === "number") return measured;
    matrices.push(...measured);
  }
  say(write(killChancesIn(matrices), matrices[0].kit.hash.slice(0, 12)));
  return format(TABLE, REASONS);
}
