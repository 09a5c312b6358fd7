/**
 * Searches near the quiet run for what is wrong with each mutant of labs 2a and 2b, and writes what came of it:
 *
 *   node .raftlab/search-bank.js FILE
 */
import "../../../../tester/load-course";
import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { progressOn } from "../../../../tester/report/terminal/progress";
import { kitIdentity } from "../../../../tester/run/kit-identity";
import { allMutants } from "../../../programs/bank";
import { searchMutant, type SearchBounds, type Searched } from "./searched";
import { jsonFile } from "../../../../tester/base/text/json";

const BOUNDS: SearchBounds = { servers: 3, deviations: 2, within: 80, jobs: availableParallelism() };

async function main(file: string): Promise<void> {
  const kit = kitIdentity().hash.slice(0, 12);
  const mutants = allMutants.filter(({ lab }) => lab === "2a" || lab === "2b");
  const progress = progressOn(process.stderr, "programs");
  const found: Searched[] = [];
  for (const mutant of mutants) {
    found.push(await searchMutant(mutant, BOUNDS));
    progress.update(found.length, mutants.length);
    writeFileSync(file, jsonFile({ kit, bounds: BOUNDS, mutants: found }));
  }
  progress.clear();
}

void main(process.argv[2]);
