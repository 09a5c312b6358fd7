/** The file that `npm run bench -- --json` writes: `raftlab/bench/1`. */
import { cpus } from "node:os";
import { labPart } from "../../tester/course/registry";
import type { Scenario } from "../../tester/course/scenario";
import { kitVersion } from "../../tester/run/kit-identity";
import { spreadOf, type TimedRun } from "./timer";

export interface MeasuredTest {
  test: Scenario;
  runs: readonly TimedRun[];
  /** The overhead of random number generation: the total run time, divided by the run time without it. */
  drawing: number;
}

function costOf({ test, runs }: MeasuredTest): object {
  return {
    lab: test.lab,
    scenario: test.name,
    isClassic: test.classic === true,
    passed: runs.filter(({ verdict }) => verdict === "pass").length,
    cpuMs: spreadOf(runs, ({ cpuMs }) => cpuMs),
    virtualMs: spreadOf(runs, ({ stats }) => stats.virtualUs / 1_000).median,
    rpcs: spreadOf(runs, ({ stats }) => stats.rpcs).median,
    events: spreadOf(runs, ({ stats }) => stats.events).median,
  };
}

function targetsOf(measured: readonly MeasuredTest[]): object[] {
  const classic = measured.filter(({ test }) => test.classic === true);
  return [...new Set(classic.map(({ test }) => test.lab))].map((lab) => {
    const tests = classic.filter(({ test }) => test.lab === lab);
    const cpuMs = spreadOf(tests, ({ runs }) => spreadOf(runs, (run) => run.cpuMs).median);
    return { lab, targetMs: labPart(lab).targetCpuMs, cpuMs };
  });
}

/** @param parts the measurements from bench-parts.ts */
export function benchJson(impl: string, measured: readonly MeasuredTest[], parts: object): object {
  const runs = measured.flatMap((each) => each.runs);
  const speed = {
    runsPerSecond: spreadOf(runs, ({ wallMs }) => 1_000 / wallMs),
    virtualOverWall: spreadOf(runs, ({ wallMs, stats }) => stats.virtualUs / 1_000 / wallMs),
    eventsPerSecond: spreadOf(runs, ({ wallMs, stats }) => (stats.events * 1_000) / wallMs),
  };
  const machine = { node: process.versions.node, cpu: cpus().at(0)?.model ?? "?", cores: cpus().length };
  const figures = { speed, targets: targetsOf(measured), scenarios: measured.map(costOf) };
  const drawing = spreadOf(measured, (each) => each.drawing);
  return { format: "raftlab/bench/1", kit: kitVersion(), ...machine, impl, ...figures, drawing, ...parts };
}
