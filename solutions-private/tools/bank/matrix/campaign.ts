/** Runs many programs in parallel, and resumes from a journal. */
import type { Role } from "../../../../tester/submission/compiler/compile";
import type { Program } from "../../../../tester/engine/runtime/program";
import { buildProgram } from "../../../programs/build";
import { runCampaign } from "../../campaign";
import { nameOfCell } from "./cell";
import type { Changed, Mutant } from "../../../programs/change";
import type { MatrixJournal } from "./matrix-journal";
import { partsOfMutant, type PlannedRun, type Field, type Part } from "./part";
import { play, type RunSettings, type Played } from "./runner";
import { joined } from "./tally";
import { isOver, isSettled } from "./until";
import { sha256 } from "../../../../tester/base/platform/sha256";

/** A program from the bank and its planned runs. */
export interface Row<C extends Changed = Changed> {
  changed: C;
  parts: readonly Part[];
  /** True if the parts must run in order, because a kill in one part can make later runs unnecessary. */
  isInOrder: boolean;
}

export function rowOfMutant(mutant: Mutant, field: Field): Row<Mutant> {
  return { changed: mutant, parts: partsOfMutant(mutant, field), isInOrder: true };
}

export interface CampaignContext {
  journal: MatrixJournal;
  jobs: number;
  /** Called when a row is complete, even if its results came from the journal. */
  done(row: Row, played: Played): void;
}

/** Returns each row's result, or `undefined` for an interrupted row. Parts that are in the journal don't run again. */
export async function playRows(
  rows: readonly Row[],
  settings: RunSettings,
  { journal, jobs, done }: CampaignContext,
): Promise<(Played | undefined)[]> {
  const results = new Map<Row, Played>();
  const finish = (row: Row, played: Played): void => {
    results.set(row, played);
    done(row, played);
  };
  const steps = rows.flatMap((row) => stepsOf(row, settings, journal, finish));
  const bar = { unit: "programs", total: rows.length, done: () => results.size };
  await runCampaign(steps, (step) => step(), { jobs, signal: settings.signal, bar });
  return rows.map((row) => results.get(row));
}

type Step = () => Promise<void>;

/** Returns one step for a row whose parts must run in order, and otherwise a step for each part. */
function stepsOf(row: Row, settings: RunSettings, journal: MatrixJournal, done: CampaignContext["done"]): Step[] {
  const numbers = [...row.parts.keys()];
  const groups = row.isInOrder || numbers.length === 0 ? [numbers] : numbers.map((number) => [number]);
  const results: Played[] = [];
  let unfinished = groups.length;
  let building: Promise<Map<Role, Program>> | undefined;
  return groups.map((group) => async () => {
    building ??= programsOf(row);
    const programs = await building;
    for (const number of group) {
      const { role, runs } = row.parts[number];
      const needed = row.isInOrder ? unsettled(runs, results, settings) : runs;
      const key = keyOf(row, number, programs, settings);
      const played = await playPart(key, programs.get(role)!, needed, settings, journal);
      if (played === undefined) return;
      results[number] = played;
      if (isOver(played, settings.until)) break;
    }
    if (--unfinished === 0) done(row, joined(results));
  });
}

/** Drops the runs of cells that already have enough kills. */
function unsettled(
  runs: readonly PlannedRun[],
  before: readonly Played[],
  { until }: RunSettings,
): readonly PlannedRun[] {
  const settled = joined(before).cells.filter((cell) => isSettled(cell, until));
  const names = new Set(settled.map(nameOfCell));
  return runs.filter(({ lab, scenario }) => !names.has(nameOfCell({ lab, scenario })));
}

async function programsOf({ changed, parts }: Row): Promise<Map<Role, Program>> {
  const programs = new Map<Role, Program>();
  for (const { role } of parts) if (!programs.has(role)) programs.set(role, await buildProgram(changed, role));
  return programs;
}

/**
 * Returns a part's journal key. It covers all inputs except the kit and the seed options, which are in the file name.
 */
function keyOf({ changed, parts }: Row, number: number, programs: Map<Role, Program>, { until }: RunSettings): string {
  const { role, runs } = parts[number];
  const asked = sha256(runs.map(({ lab, scenario, seed }) => `${lab}/${scenario}/${seed}\n`));
  return [changed.name, number, until, programs.get(role)!.hash.slice(0, 16), asked.slice(0, 16)].join(" ");
}

async function playPart(
  key: string,
  program: Program,
  runs: readonly PlannedRun[],
  settings: RunSettings,
  journal: MatrixJournal,
): Promise<Played | undefined> {
  const known = journal.get(key);
  if (known !== undefined) return known.played;
  if (settings.signal.aborted) return undefined;
  const played = await play(program, runs, settings);
  // A part with an internal error isn't saved, so it runs again next time.
  if (played?.cells.every(({ fault }) => fault === undefined)) journal.add({ key, played });
  return played;
}
