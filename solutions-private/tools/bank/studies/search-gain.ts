/**
 * Measures how much sooner `raftlab search` finds a bug than more seeds of random faults do, and writes that down. It resumes:
 *
 *   node .raftlab/search-gain.js FILE MATRIX [EVENTS]
 *
 * It takes the third of the wrong programs that the fewest tests of MATRIX catch. Neither side gets the steered tests: they were
 * written for these very programs, and a search is for bugs that nobody has written a test for.
 */
import "../../../../tester/load-course";
import { availableParallelism } from "node:os";
import { GuidedSearch, walksOf, type Story } from "../../../../tester/search/guided-search";
import { Pool } from "../../../../tester/run/child/pool";
import { findScenario, labPart } from "../../../../tester/course/registry";
import { Randomness } from "../../../../tester/engine/sim/random";
import { allMutants } from "../../../programs/bank";
import { buildProgram } from "../../../programs/build";
import type { Mutant } from "../../../programs/change";
import { readMatrix } from "../comparison";
import { gainSection, REPETITIONS, UNSEEN_FROM, type Effort, type Gain } from "./gain";
import { isOwed, type MutantRow } from "../matrix/matrix";
import { reported } from "../resumed";

/** What each side may spend on one program, in events of traces. */
const EVENTS = 3_000_000;

/** The test of a lab part with the most kinds of random faults; one lab part has no swarm. */
function swarmOf(lab: string): Story[] {
  const names = ["random-faults", "unreliable-recover-concurrent-partition-linearizable"];
  return [{ lab, scenario: names.find((name) => findScenario(lab, name))! }];
}

/** Searches anew after each kill, until the repetitions are done or the events spent. Only a guided search learns. */
async function effortOf(pool: Pool, stories: Story[], eventsMax: number, isGuided: boolean): Promise<Effort> {
  const effort: Effort = { events: 0, runsToKill: [], byUnseen: UNSEEN_FROM.map(() => [0, 0]) };
  const dice = new Randomness(1).stream("search");
  let search = new GuidedSearch([stories], dice);
  while (effort.events < eventsMax && effort.runsToKill.length < REPETITIONS) {
    const name = search.next();
    const { outcome, situations = [] } = await pool.run({
      ...name,
      trace: "never",
      ...(isGuided && { situations: true }),
    });
    const { runs, unseen } = search.thoroughness;
    const counts = effort.byUnseen[UNSEEN_FROM.findIndex((from) => unseen >= from)];
    effort.events += Math.max(1, outcome.stats.events);
    counts[0]++;
    search.learn(name, situations);
    if (outcome.verdict !== "fail") continue;
    counts[1]++;
    effort.runsToKill.push(runs + 1);
    search = new GuidedSearch([stories], dice);
  }
  return effort;
}

async function main(file: string, matrix: string, events: number): Promise<void> {
  const catchers = ({ cells }: MutantRow): number => cells.filter(({ kill }) => kill).length;
  const rows = readMatrix(matrix)
    .mutants.filter(isOwed)
    .sort((a, b) => catchers(a) - catchers(b));
  const hardest = new Set(rows.slice(0, rows.length / 3).map(({ name }) => name));
  const work = async (mutant: Mutant): Promise<Gain["programs"][number]> => {
    const { name, lab } = mutant;
    const pool = new Pool(await buildProgram(mutant, labPart(lab).role), 1);
    try {
      return {
        name,
        seeds: await effortOf(pool, swarmOf(lab), events, false),
        search: await effortOf(pool, walksOf(lab), events, true),
      };
    } finally {
      pool.close();
    }
  };
  const programs = allMutants.filter(({ name }) => hardest.has(name));
  const asked = { file, settings: [events], programs, work, atOnce: availableParallelism() };
  const gain = await reported(asked, (all) => ({ events, programs: all }));
  if (gain !== undefined) process.stdout.write(`${gainSection(gain)}\n`);
}

void main(process.argv[2], process.argv[3], Number(process.argv[4] ?? EVENTS));
