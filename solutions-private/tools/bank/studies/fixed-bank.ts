/**
 * Patches wrong programs in ways whose worth is known, and asks `raftlab fixed` about each. It resumes.
 *
 *   node .raftlab/fixed-bank.js FILE [COUNT]
 */
import "../../../../tester/load-course";
import { allMutants } from "../../../programs/bank";
import { askAboutPatches, canBePatched, wordsSummary } from "./patched";
import { resumed } from "../resumed";

/** Programs, evenly out of the bank. */
const COUNT = 60;

async function main(file: string, count: number): Promise<void> {
  const all = allMutants.filter(canBePatched);
  const chosen = all.filter(
    (_, i) => Math.floor((i * count) / all.length) !== Math.floor(((i - 1) * count) / all.length),
  );
  const byName = new Map(chosen.map((mutant) => [mutant.name, mutant]));
  // Some fail on none of the first seeds: nothing is said of these.
  const said = await resumed(file, [...byName.keys()], (name, signal) => askAboutPatches(byName.get(name)!, signal));
  process.stdout.write(`${wordsSummary(said.flat())}\n`);
}

void main(process.argv[2], Number(process.argv[3] ?? COUNT));
