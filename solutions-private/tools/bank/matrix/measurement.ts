/** Runs the tests on the bank's programs and records which test catches which program. */
import { join } from "node:path";
import { kitIdentity } from "../../../../tester/run/kit-identity";
import { formatSeeds } from "../../../../tester/course/tiers";
import { labNames, scenariosOf } from "../../../../tester/course/registry";
import { playRows, rowOfMutant, type Row } from "./campaign";
import type { Variant } from "../../../programs/change";
import { labsOfProgram } from "../../../programs/references";
import { frozenKit, MATRIX_FOLDER } from "../frozen-kit";
import { isOwed, type Canary, type Matrix } from "./matrix";
import { labsFrom, partsOfVariant } from "./part";
import type { RunSettings, Played } from "./runner";
import { tally, type BankResults } from "./tally";
import { lawNamesOf, type BankSelection } from "../selection";
import { openMatrixJournal } from "./matrix-journal";

export interface MeasureOptions {
  isFresh: boolean;
  withCanaries: boolean;
  signal: AbortSignal;
}

/** Runs the selection and builds its matrix. After an interrupt, prints a notice and returns `undefined`. */
export async function measure(selection: BankSelection, circumstances: MeasureOptions): Promise<Matrix | undefined> {
  const { until, without, field } = selection;
  const harvest = await resultsOf(selection, circumstances);
  if (harvest === undefined) return undefined;
  const canaries = circumstances.withCanaries ? await canariesOf(harvest, selection, circumstances) : [];
  if (canaries === undefined) return undefined;
  const seeds = { choice: formatSeeds(selection.seeds), base: field.base };
  const conditions = { kit: kitIdentity(), seeds, until, without, only: selection.only };
  return tally({ ...harvest, canaries: circumstances.withCanaries ? canaries : undefined }, conditions);
}

async function resultsOf(selection: BankSelection, circumstances: MeasureOptions): Promise<BankResults | undefined> {
  const { mutants, variants, field, rightField } = selection;
  const hasRuns = ({ parts }: Row): boolean => parts.length > 0;
  const wrong = mutants.map((mutant) => rowOfMutant(mutant, field)).filter(hasRuns);
  const right = variants
    .map((changed): Row<Variant> => ({ changed, parts: partsOfVariant(changed, rightField), isInOrder: false }))
    .filter(hasRuns);
  const played = await playAll([...wrong, ...right], selection, circumstances);
  if (played === undefined) return undefined;
  const inLabs = new Set([...variants.flatMap(labsOfProgram), ...mutants.flatMap(({ lab }) => labsFrom(lab))]);
  return {
    mutants: wrong.map(({ changed }, i) => ({ mutant: changed, played: played[i] })),
    variants: right.map(({ changed }, i) => ({ variant: changed, played: played[wrong.length + i] })),
    scenarios: labNames()
      .filter((lab) => inLabs.has(lab))
      .flatMap((lab) => scenariosOf(lab).filter(field.isIn)),
  };
}

/** Finds the mutants that only one law catches, by running each candidate again with that law disabled. */
async function canariesOf(
  { mutants }: BankResults,
  selection: BankSelection,
  circumstances: MeasureOptions,
): Promise<Canary[] | undefined> {
  const canaries: Canary[] = [];
  for (const law of lawNamesOf(selection.protocol)) {
    const first = mutants.filter(({ mutant, played }) => isOwed(mutant) && played.first?.law === law);
    if (first.length === 0) continue;
    const alone = first.filter(({ played }) =>
      played.cells.every(({ kill }) => kill === undefined || kill.law === law),
    );
    const rows = alone.map(({ mutant }) => rowOfMutant(mutant, selection.field));
    const played = await playAll(rows, { ...selection, until: "first", without: law }, circumstances);
    if (played === undefined) return undefined;
    const only = alone.filter((_, i) => played[i].first === undefined);
    canaries.push({ law, first: first.map(({ mutant }) => mutant.name), only: only.map(({ mutant }) => mutant.name) });
  }
  return canaries;
}

/** Runs the rows. Shows a progress bar on a terminal, and otherwise prints a line per row. */
export async function playAll(
  rows: readonly Row[],
  {
    until,
    without,
    ownRunsOnly = false,
    jobs,
    seeds,
    field,
  }: Pick<RunSettings, "until" | "without" | "ownRunsOnly"> & Pick<BankSelection, "jobs" | "seeds" | "field">,
  { isFresh, signal }: Pick<MeasureOptions, "isFresh" | "signal">,
): Promise<Played[] | undefined> {
  if (rows.length === 0) return [];
  const kit = frozenKit();
  const name = [
    kitIdentity().hash.slice(0, 12),
    formatSeeds(seeds),
    field.base,
    ...(without ? ["without", without] : []),
  ];
  const journal = openMatrixJournal(join(MATRIX_FOLDER, `${name.join("-")}.jsonl`), isFresh);
  let rowsDone = 0;
  const done = (row: Row, result: Played): void => {
    rowsDone++;
    if (!process.stderr.isTTY) process.stderr.write(`${rowsDone}/${rows.length} ${lineOf(row, result)}\n`);
  };
  const played = await playRows(rows, { until, without, ownRunsOnly, kit, signal }, { journal, jobs, done });
  if (played.every((each) => each !== undefined)) return played;
  process.stderr.write(`Stopped after ${rowsDone} of ${rows.length} programs. Run the same command to resume.\n`);
  return undefined;
}

function lineOf({ changed }: Row, { first, kills, runs, cpuMs }: Played): string {
  const spent = `${kills > 1 ? `${kills} kills in ` : ""}${runs} runs, ${(cpuMs / 1_000).toFixed(1)} s`;
  if (first === undefined) return `${changed.name}: no failure in ${spent}`;
  return `${changed.name}: ${first.lab}/${first.scenario} at seed ${first.seed}, ${first.law}; ${spent}`;
}
