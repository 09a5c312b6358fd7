/**
 * `npm run tools -- margins`: checks that the buggy programs lose points under every salt, and so aren't caught by
 * luck.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../../tester/base/kit-root";
import { scenariosOf } from "../../../../tester/course/registry";
import type { Scenario } from "../../../../tester/course/scenario";
import { EXIT } from "../../../../tester/run/outcome";
import { allProtocols, bankOf, electiveBank } from "../../../programs/bank";
import { format, say } from "../../commands";
import { nameOfTest } from "../matrix/cell";
import { isOwed } from "../matrix/matrix";
import { chooseEntries, entryOf, mapEntries, type Entry, type PlanToolOptions, type RunTest } from "./graded-runs";

/** The fraction of the programs that must lose points under each salt. */
const TARGET = 0.99;

const CATCHERS = join(kitRoot(), "solutions-private", "evidence", "catchers.json");

/** Returns the tests that have caught each program. They run first, which saves time and changes no result. */
export function storedCatchers(): Record<string, string[] | undefined> {
  return JSON.parse(readFileSync(CATCHERS, "utf8")) as Record<string, string[]>;
}

/** Returns the buggy programs. Each must lose points in its own lab part. */
export function buggyEntries(): Entry[] {
  const mutants = [...allProtocols.map(bankOf), electiveBank].flatMap((bank) => bank.mutants.filter(isOwed));
  return mutants.map((mutant) => entryOf(mutant, scenariosOf(mutant.lab)));
}

/** Returns the name of a test that fails the program, or undefined if it keeps all its points. */
export async function catcherOf(
  { name, tests }: Entry,
  run: RunTest,
  salt: string,
  likely: readonly (string | undefined)[],
): Promise<string | undefined> {
  const rankOf = (test: Scenario): number => [...likely, nameOfTest(test)].indexOf(nameOfTest(test));
  for (const test of tests.filter(({ points }) => points > 0).sort((a, b) => rankOf(a) - rankOf(b))) {
    const { isFailed, problem } = await run(test, salt, true);
    if (isFailed) return nameOfTest(test);
    if (problem !== undefined) say(`${name} has no verdict in ${problem}`);
  }
  return undefined;
}

export async function checkMargins(names: string[], options: PlanToolOptions & { write?: boolean }): Promise<number> {
  const { salts = ["1", "2", "3"], labs, jobs, write } = options;
  const catchers = storedCatchers();
  const rows = await mapEntries(chooseEntries(buggyEntries(), names, labs), jobs, async (entry, run) => {
    const row: (string | undefined)[] = [];
    for (const salt of salts) row.push(await catcherOf(entry, run, salt, [...row, ...(catchers[entry.name] ?? [])]));
    if (names.length > 0 || row.includes(undefined))
      say(`${entry.name}: ${row.map((each) => each ?? "SURVIVED").join(" ")}`);
    const found = [...new Set(row.filter((each) => each !== undefined))];
    if (found.length > 0 && typeof entry.source !== "string") catchers[entry.name] = found;
    return row;
  });
  const caught = salts.map((_, i) => rows.filter((row) => row[i] !== undefined).length);
  say(...salts.map((salt, i) => `Salt ${salt}: ${caught[i]} of ${rows.length} programs lose points.`));
  if (write) {
    writeFileSync(
      CATCHERS,
      JSON.stringify(
        catchers,
        buggyEntries()
          .map(({ name }) => name)
          .sort(),
      ),
    );
    format(CATCHERS);
  }
  return caught.every((count) => count >= TARGET * rows.length) ? EXIT.pass : EXIT.fail;
}
