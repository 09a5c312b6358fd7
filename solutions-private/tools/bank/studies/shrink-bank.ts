/**
 * Shrinks the first killing run of each mutant, and writes what came of it. It resumes.
 *
 *   node .raftlab/shrink-bank.js KILLS FILE
 *
 * KILLS is what `raftlab mutants --until first --tier grade --json KILLS` wrote.
 */
import "../../../../tester/load-course";
import { readFileSync } from "node:fs";
import * as z from "zod";
import { allMutants } from "../../../programs/bank";
import type { Mutant } from "../../../programs/change";
import { resumed } from "../resumed";
import { shrinkMutant, summaryOf } from "./shrunk";

const BUDGET_MS = 20_000;

/** Of what `raftlab mutants --json` writes (matrix.ts), the part that counts here. */
const killsSchema = z.object({
  mutants: z.array(
    z.object({
      name: z.string(),
      first: z.object({ lab: z.string(), scenario: z.string(), seed: z.number() }).optional(),
    }),
  ),
});

/** The killing runs of the file, and the program of each, by its name and the run's. */
function killsIn(file: string): Map<string, { mutant: Mutant; token: string }> {
  const { mutants } = killsSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  const kills = mutants.flatMap(({ name, first }) => {
    const mutant = allMutants.find((each) => each.name === name);
    if (first === undefined || mutant === undefined) return [];
    const token = `${first.lab}/${first.scenario}/${first.seed}`;
    return [[`${name} ${token}`, { mutant, token }] as const];
  });
  return new Map(kills);
}

async function main(killsFile: string, file: string): Promise<void> {
  const kills = killsIn(killsFile);
  const all = await resumed(file, [...kills.keys()], async (name) => {
    const { mutant, token } = kills.get(name)!;
    // Ended by the watchdog, or otherwise not by a law: these can't be shrunk.
    return (await shrinkMutant(mutant, token, BUDGET_MS)) ?? { left: mutant.name };
  });
  process.stdout.write(`${summaryOf(all.flatMap((each) => ("left" in each ? [] : [each])))}\n`);
  const left = all.flatMap((each) => ("left" in each ? [each.left] : []));
  if (left.length > 0) process.stdout.write(`Not shrunk, as no law ended them: ${left.join(", ")}.\n`);
}

void main(process.argv[2], process.argv[3]);
