/**
 * Runs each wrong Raft at the grade tier on ten bases, until its third kill on each, and writes `grade-BASE.json`. It resumes:
 *
 *   node .raftlab/bases.js FOLDER
 *
 * The results are those of `raftlab mutants --tier grade --base BASE --until third`. But here one child makes all runs of a
 * program, and begins with the tests that have caught it before: first those of the folder's `matrix.json`.
 */
import "../../../tester/load-course";
import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { kitIdentity } from "../../../tester/run/kit-identity";
import { EXIT } from "../../../tester/run/outcome";
import { defaultLabs, labPart, scenariosOf } from "../../../tester/course/registry";
import { jsonFile } from "../../../tester/base/text/json";
import { bankOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import { BASES } from "./campaigns";
import { nameOfCell, type Cell } from "../bank/matrix/cell";
import type { Mutant } from "../../programs/change";
import { readMatrix } from "../bank/comparison";
import { caught } from "./evidence";
import { frozenKit } from "../bank/frozen-kit";
import { isOwed } from "../bank/matrix/matrix";
import { partsOfMutant, type Field } from "../bank/matrix/part";
import { resumed } from "../bank/resumed";
import { Player, type Played } from "../bank/matrix/runner";
import { tally } from "../bank/matrix/tally";

/** Tests whose kills cost at most so many times as much as the cheapest come first. */
const DEARER = 4;

function cheapKillers(cells: readonly Cell[]): string[] {
  const killers = cells.filter(({ kills }) => kills > 0);
  const costOf = ({ cpuMs, kills }: Cell): number => cpuMs / kills;
  const least = Math.min(...killers.map(costOf));
  return killers.filter((cell) => costOf(cell) <= DEARER * least).map(nameOfCell);
}

/** A result for each base; `undefined` when it was given up. */
async function onAllBases(mutant: Mutant, known: readonly Cell[], signal: AbortSignal): Promise<Played[] | undefined> {
  const program = await buildProgram(mutant, labPart(mutant.lab).role);
  const player = new Player(program, { until: "third", kit: frozenKit(), signal });
  const all: Played[] = [];
  try {
    for (const base of BASES) {
      const likely = new Map([[mutant.name, cheapKillers([...known, ...all.flatMap(({ cells }) => cells)])]]);
      const field: Field = { seeds: { kind: "tier", tier: "grade" }, base, isIn: () => true, likely };
      const played = await player.play(partsOfMutant(mutant, field).flatMap(({ runs }) => runs));
      if (played === undefined) return undefined;
      all.push(played);
    }
    return all;
  } finally {
    player.stop();
  }
}

async function main(folder: string): Promise<number> {
  const kit = kitIdentity();
  // The newest come first: they are the likeliest to get through.
  const owed = bankOf("raft").mutants.filter(isOwed).reverse();
  const names = owed.map(({ name }) => name);
  const known = new Map(readMatrix(join(folder, "matrix.json")).mutants.map(({ name, cells }) => [name, cells]));
  const work = (name: string, signal: AbortSignal) =>
    onAllBases(owed[names.indexOf(name)], known.get(name) ?? [], signal);
  const results = await resumed(join(folder, "bases.part"), names, work, availableParallelism());
  if (results.length < names.length) return EXIT.unknown;
  const codes = BASES.map((base, k) => {
    const mutants = owed.map((mutant, i) => ({ mutant, played: results[i][k] }));
    const harvest = { mutants, variants: [], scenarios: defaultLabs().flatMap(scenariosOf) };
    const matrix = tally(harvest, { kit, seeds: { choice: "grade", base }, until: "third" });
    writeFileSync(join(folder, `grade-${base}.json`), jsonFile(matrix));
    const seldom = matrix.totals.seldom?.join(", ") || "none";
    process.stdout.write(`Base ${base}: ${caught(matrix.totals)} caught; by fewer than three runs: ${seldom}\n`);
    return matrix.exitCode;
  });
  return Math.max(...codes);
}

void main(process.argv[2]).then((code) => (process.exitCode = code));
