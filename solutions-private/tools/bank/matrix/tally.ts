/** Combines the programs' results into a matrix. */
import type { Scenario } from "../../../../tester/course/scenario";
import { nameOfCell, nameOfTest, type Cell } from "./cell";
import type { Mutant, Variant } from "../../../programs/change";
import { medianOf } from "../../../../tester/base/median";
import { isOwed, type Canary, type Column, type Matrix, type MutantRow, type VariantRow } from "./matrix";
import type { Played } from "./runner";
import { KILLS_WANTED } from "./until";
import { sumBy } from "../../../../tester/base/sum";

export interface BankResults {
  mutants: readonly { mutant: Mutant; played: Played }[];
  /** The correct programs, including the reference. */
  variants: readonly { variant: Pick<Variant, "name" | "way">; played: Played }[];
  scenarios: readonly Scenario[];
  canaries?: Canary[] | undefined;
}

export type Conditions = Pick<Matrix, "kit" | "seeds" | "until" | "without" | "only">;

/** Merges the results of one program's parts, which must be in seed order. */
export function joined(parts: readonly Played[]): Played {
  const all = parts.flatMap((part) => part.cells);
  const cells = [...Map.groupBy(all, nameOfCell).values()].map((same) => same.reduce(bothCells));
  const whole: Played = { cells, kills: 0, runs: 0, cpuMs: 0 };
  for (const { first, kills, runs, cpuMs } of parts) {
    whole.first ??= first && { ...first, runs: whole.runs + first.runs, cpuMs: whole.cpuMs + first.cpuMs };
    whole.kills += kills;
    whole.runs += runs;
    whole.cpuMs += cpuMs;
  }
  return whole;
}

/** Merges two cells. The kill's CPU time includes all of the cell's earlier runs. */
function bothCells(a: Cell, b: Cell): Cell {
  const kill = a.kill ?? (b.kill && { ...b.kill, cpuMs: a.cpuMs + b.kill.cpuMs });
  const sums = {
    runs: a.runs + b.runs,
    kills: a.kills + b.kills,
    cpuMs: a.cpuMs + b.cpuMs,
    unknown: a.unknown + b.unknown,
  };
  return { ...a, ...sums, kill, fault: a.fault ?? b.fault };
}

export function tally({ scenarios, canaries, ...harvest }: BankResults, conditions: Conditions): Matrix {
  const classic = new Set(scenarios.filter((each) => each.classic === true).map(nameOfTest));
  const mutants = harvest.mutants.map(({ mutant, played }) => mutantRow(mutant, played, classic));
  const variants = harvest.variants.map(({ variant: { name, way }, played: { runs, cpuMs, cells } }) => {
    return { name, way, runs, cpuMs, cells };
  });
  const totals = totalsOf(mutants, variants, conditions);
  return {
    format: "raftlab/mutants/1",
    ...conditions,
    exitCode: totals.faults > 0 ? 3 : isClean(totals) ? 0 : 1,
    totals,
    mutants,
    variants,
    scenarios: columnsOf(scenarios, mutants),
    canaries,
  };
}

function isClean({ survivors, seldom, falseAlarms, unknown }: Matrix["totals"]): boolean {
  return survivors.length === 0 && seldom.length === 0 && falseAlarms === 0 && unknown === 0;
}

function mutantRow(mutant: Mutant, played: Played, classic: ReadonlySet<string>): MutantRow {
  const { name, lab, sin, source, indistinguishable } = mutant;
  const kills = played.cells.filter(({ kill }) => kill !== undefined);
  const [cheapest] = [...kills].sort((a, b) => a.kill!.cpuMs - b.kill!.cpuMs);
  const byClassic = kills.filter((cell) => classic.has(nameOfCell(cell)));
  return {
    name,
    lab,
    sin,
    source,
    indistinguishable,
    ...played,
    cheapest: cheapest && nameOfCell(cheapest),
    classic: { oneSeed: byClassic.some(({ kill }) => kill!.number === 1), all: byClassic.length > 0 },
  };
}

function columnsOf(scenarios: readonly Scenario[], mutants: readonly MutantRow[]): Column[] {
  return scenarios.map((scenario) => {
    const name = nameOfTest(scenario);
    const met = mutants.flatMap((row) => {
      const cell = row.cells.find((each) => nameOfCell(each) === name);
      return cell === undefined ? [] : [{ row, cell }];
    });
    const killed = met.filter(({ cell }) => cell.kill !== undefined);
    const alone = killed.filter(({ row }) => row.cells.filter(({ kill }) => kill !== undefined).length === 1);
    return {
      lab: scenario.lab,
      scenario: scenario.name,
      title: scenario.title,
      classic: scenario.classic === true,
      mutants: met.length,
      kills: killed.length,
      onlyKillerOf: alone.map(({ row }) => row.name),
      runs: sumBy(met, ({ cell }) => cell.runs),
      cpuMs: sumBy(met, ({ cell }) => cell.cpuMs),
    };
  });
}

function totalsOf(
  mutants: readonly MutantRow[],
  variants: readonly VariantRow[],
  { until }: Conditions,
): Matrix["totals"] {
  const owed = mutants.filter(isOwed);
  const killed = owed.filter(({ first }) => first !== undefined);
  const firstCpuMs = killed.map(({ first }) => first!.cpuMs);
  const right = variants.flatMap(({ cells }) => cells);
  const all = [...mutants, ...variants];
  return {
    mutants: mutants.length,
    owed: owed.length,
    killed: killed.length,
    survivors: owed.filter(({ first }) => first === undefined).map(({ name }) => name),
    seldom: until === "third" ? killed.filter(({ kills }) => kills < KILLS_WANTED).map(({ name }) => name) : [],
    indistinguishable: mutants.filter((row) => !isOwed(row)).map(({ name }) => name),
    classic: {
      oneSeed: owed.filter(({ classic }) => classic.oneSeed).length,
      all: owed.filter(({ classic }) => classic.all).length,
    },
    firstKillCpuMs: { median: medianOf(firstCpuMs) ?? 0, max: Math.max(0, ...firstCpuMs) },
    right: variants.length,
    rightRuns: sumBy(right, ({ runs }) => runs),
    falseAlarms: right.filter(({ kill }) => kill !== undefined).length,
    unknown: sumBy(right, ({ unknown }) => unknown),
    faults: all.flatMap(({ cells }) => cells).filter(({ fault }) => fault !== undefined).length,
    runs: sumBy(all, ({ runs }) => runs),
    cpuMs: sumBy(all, ({ cpuMs }) => cpuMs),
  };
}
