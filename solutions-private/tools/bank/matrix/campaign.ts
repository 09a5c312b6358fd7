/** Runs many programs in parallel, and resumes from a journal. */
import pLimit from "p-limit";
import type { Role } from "../../../../tester/submission/compiler/compile";
import type { Program } from "../../../../tester/engine/realm/program";
import { buildProgram } from "../../../programs/build";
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

/** Runs one part of a row, or reads it from the journal. `settled` holds the results of the earlier parts. */
type PlayPart = (number: number, settled: readonly Played[]) => Promise<Played | undefined>;

/** Returns each row's result, or `undefined` for an interrupted row. Parts that are in the journal don't run again. */
export async function playRows(
  rows: readonly Row[],
  settings: RunSettings,
  { journal, jobs, done }: CampaignContext,
): Promise<(Played | undefined)[]> {
  const limit = pLimit(jobs);
  return Promise.all(
    rows.map(async (row) => {
      const programs = await limit(() => programsOf(row));
      const play: PlayPart = (number, settled) => {
        const { role, runs } = row.parts[number];
        const part = { role, runs: unsettled(runs, settled, settings) };
        return limit(() =>
          playPart(keyOf(row, number, programs, settings), programs.get(role)!, part, settings, journal),
        );
      };
      const parts = await (row.isInOrder ? inOrder(row, play, settings) : inParallel(row, play));
      if (parts === undefined) return undefined;
      const played = joined(parts);
      done(row, played);
      return played;
    }),
  );
}

async function inParallel({ parts }: Row, play: PlayPart): Promise<Played[] | undefined> {
  const all = await Promise.all(parts.map((_, number) => play(number, [])));
  return all.every((played) => played !== undefined) ? all : undefined;
}

async function inOrder({ parts }: Row, play: PlayPart, { until }: RunSettings): Promise<Played[] | undefined> {
  const all: Played[] = [];
  for (const number of parts.keys()) {
    const played = await play(number, all);
    if (played === undefined) return undefined;
    all.push(played);
    if (isOver(played, until)) break;
  }
  return all;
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
  { runs }: Part,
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
