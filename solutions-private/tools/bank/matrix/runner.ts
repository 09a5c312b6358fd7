/** Executes a program's runs in a child process, and counts the kills. */
import type { Program } from "../../../../tester/engine/runtime/program";
import { QUICK_FOLLOW_UPS } from "../../../../tester/run/child/child-messages";
import type { RunOutcome } from "../../../../tester/run/outcome";
import { hasOpenGoal } from "../../../../tester/run/order/schedule";
import { RUN_CPU_LIMIT_MS } from "../../../../tester/run/limits";
import type { ChildEnding } from "../../../../tester/run/child/child-runner";
import { WarmChild } from "../warm-child";
import { nameOfCell, type Cell, type FirstKill } from "./cell";
import type { PlannedRun } from "./part";
import { isOver, isSettled, type Until } from "./until";

export interface RunSettings {
  until: Until;
  /** The name of a law or demand to disable. */
  without?: string | undefined;
  /** Skips the audits and walks that follow a run. */
  ownRunsOnly?: boolean;
  /** The folder of the built kit to use. */
  kit: string;
  /** A child process that the caller owns. By default, each part starts its own. */
  child?: WarmChild;
  signal: AbortSignal;
}

/** The result of a part. It is plain data, because the journal stores it. */
export interface Played {
  cells: Cell[];
  first?: FirstKill | undefined;
  /** The number of runs that failed before the part stopped. */
  kills: number;
  cpuMs: number;
  runs: number;
}

type RunEnd = { cpuMs: number; edits?: string | undefined } & ({ law: string; what: string } | { law?: undefined });

/** Placeholders for `law` that don't count as kills: a run without a verdict, and an internal error of the kit. */
const UNKNOWN = "unknown";
const FAULT = "tester";
/**
 * The `law` of a run that the watchdog killed for using too much CPU time or memory. Unlike a real law, it can't be
 * disabled.
 */
const RUNAWAY = "runaway";

/** Executes one part's runs in a child process. Returns `undefined` after an interrupt. */
export async function play(
  program: Program,
  runs: readonly PlannedRun[],
  settings: RunSettings,
): Promise<Played | undefined> {
  const { until, without, ownRunsOnly, kit, signal } = settings;
  const played: Played = { cells: [], kills: 0, cpuMs: 0, runs: 0 };
  const cells = new Map<string, Cell>();
  const goals = new Map<Cell, Pick<RunOutcome, "goals" | "marks">[]>();
  const isNeeded = ({ isRetry }: PlannedRun, cell: Cell): boolean =>
    !isOver(played, until) && !isSettled(cell, until) && (!isRetry || hasOpenGoal(goals.get(cell)!));
  const child = settings.child ?? new WarmChild(kit);
  const stop = (): void => child.stop();
  signal.addEventListener("abort", stop);
  try {
    for (const asked of runs) {
      const cell = cellFor(asked, cells);
      if (!goals.has(cell)) goals.set(cell, []);
      if (!isNeeded(asked, cell)) continue;
      if (signal.aborted) return undefined;
      const { lab, scenario, seed } = asked;
      const followUpPlan = ownRunsOnly ? undefined : QUICK_FOLLOW_UPS;
      const ending = await child.run(program, {
        lab,
        scenario,
        seed,
        edits: "",
        trace: "never",
        followUpPlan,
        without,
      });
      if (ending.kind === "stopped") return undefined;
      if (ending.kind === "reply") goals.get(cell)!.push(ending.reply.outcome);
      enter(endOf(ending, without !== undefined), asked, cell, played);
    }
  } finally {
    if (child !== settings.child) stop();
    signal.removeEventListener("abort", stop);
  }
  return { ...played, cells: [...cells.values()].filter(({ runs: made }) => made > 0) };
}

function cellFor({ lab, scenario }: PlannedRun, cells: Map<string, Cell>): Cell {
  const name = nameOfCell({ lab, scenario });
  const cell = cells.get(name) ?? { lab, scenario, runs: 0, kills: 0, cpuMs: 0, unknown: 0 };
  cells.set(name, cell);
  return cell;
}

/**
 * @param isLawDisabled if true, internal errors are ignored, since a run that continues past a violation may crash the
 *   tester
 */
function endOf(ending: ChildEnding, isLawDisabled: boolean): RunEnd {
  if (ending.kind === "reply") return endOfOutcome(ending.reply.outcome);
  if (ending.kind === "fault") return isLawDisabled ? { cpuMs: 0 } : { cpuMs: 0, law: FAULT, what: ending.text };
  if (ending.kind === "unloadable") return { cpuMs: 0, law: "submission", what: ending.text };
  if (ending.kind === "died" || ending.kind === "killed")
    return { cpuMs: 0, law: FAULT, what: `the child process died: ${ending.how}` };
  const what = ending.kind === "cpu" ? "the run exceeded its CPU time limit" : "the run exceeded its memory limit";
  return { cpuMs: ending.kind === "cpu" ? RUN_CPU_LIMIT_MS : 0, law: RUNAWAY, what };
}

function endOfOutcome({ verdict, violation, reason, cpuMs, edits }: RunOutcome): RunEnd {
  if (verdict === "pass") return { cpuMs };
  if (verdict === "unknown") return { cpuMs, law: UNKNOWN, what: reason ?? "" };
  const what = [violation?.what, violation?.expected, violation?.got].filter((part) => part).join(" | ");
  return { cpuMs, law: violation?.law ?? verdict, what, edits: edits || undefined };
}

function enter(end: RunEnd, { lab, scenario, seed, number }: PlannedRun, cell: Cell, played: Played): void {
  cell.runs++;
  cell.cpuMs += end.cpuMs;
  played.runs++;
  played.cpuMs += end.cpuMs;
  if (end.law === undefined) return;
  if (end.law === FAULT) cell.fault ??= `seed ${seed}: ${end.what}`;
  else if (end.law === UNKNOWN) cell.unknown++;
  else {
    played.kills++;
    cell.kills++;
    cell.kill ??= { number, seed, edits: end.edits, law: end.law, what: end.what, cpuMs: cell.cpuMs };
    played.first ??= { ...cell.kill, lab, scenario, runs: played.runs, cpuMs: played.cpuMs };
  }
}
