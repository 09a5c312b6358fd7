/**
 * `npm run tools -- bench`: measures each test's CPU time per run. A slow test isn't an error, as the machine may be
 * busy.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { builtPath } from "../../tester/base/outputs";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { UsageError } from "../../tester/base/usage-error";
import { writeJson } from "../../tester/cli/output";
import { chooseScenarios } from "../../tester/course/choose-tests";
import { labPart } from "../../tester/course/registry";
import type { Scenario } from "../../tester/course/scenario";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { medianOf } from "../../tester/base/median";
import { compile } from "../../tester/run/gate/compile";
import { EXIT, type RunOutcome } from "../../tester/run/outcome";
import { benchJson, type MeasuredTest } from "./bench-json";
import { drawingRatio, partsOf } from "./bench-parts";
import { say } from "./commands";
import { referenceOf } from "../programs/references";
import { timeRuns } from "./timer";

const SEEDS = 9;

interface BenchOptions {
  only: string[];
  impl?: string;
  against?: string;
  json?: string;
}

type Run = Pick<RunOutcome, "cpuMs" | "traceHash" | "verdict">;

const medianMs = (runs: readonly Run[]): number | undefined => medianOf(runs.map(({ cpuMs }) => cpuMs));

function sayCost({ lab, name }: Scenario, runs: readonly Run[], note: string): void {
  say(`${`${lab}/${name}`.padEnd(44)}${medianMs(runs)!.toFixed(1).padStart(8)} ms  ${note}`.trimEnd());
}

async function programFor(test: Scenario, impl: string): Promise<LoadedProgram> {
  const { role, protocol } = labPart(test.lab);
  const compiled = await compile(impl, role, protocol);
  if (!compiled.ok) throw new UsageError(`${impl} doesn't compile for lab part ${test.lab}.`);
  return new LoadedProgram(compiled.program);
}

/** Returns a warning if a run failed or the test is too slow. Only the classic tests have a speed target. */
function noteOn(test: Scenario, runs: readonly Run[]): string {
  if (runs.some(({ verdict }) => verdict !== "pass")) return "not all runs pass";
  const { targetCpuMs } = labPart(test.lab);
  return test.classic === true && medianMs(runs)! > targetCpuMs ? `over the target of ${targetCpuMs} ms` : "";
}

/** Runs a test through the checkout's CLI, so the checkout may be any version. Returns no runs if it lacks the test. */
function runsIn(checkout: string, { lab, name }: Scenario, impl: string): Promise<Run[]> {
  return inScratchFolder((folder) => {
    const json = join(folder, "results.json");
    const options = ["--impl", impl, "--seeds", String(SEEDS), "--jobs", "1", "--no-shrink", "--json", json];
    spawnSync(process.execPath, [builtPath("cli.js"), "test", `${lab}/${name}`, ...options], { cwd: checkout });
    if (!existsSync(json)) return [];
    const { scenarios } = JSON.parse(readFileSync(json, "utf8")) as { scenarios: { runs: Run[] }[] };
    return scenarios.flatMap(({ runs }) => runs);
  });
}

/** Alternates between the checkouts, so that both see the same machine load. The times include audits and search. */
async function compare(test: Scenario, impl: string, checkout: string): Promise<void> {
  const own = await runsIn(kitRoot(), test, impl);
  const other = await runsIn(checkout, test, impl);
  if (own.length === 0) throw new UsageError(`${impl} doesn't run in ${test.lab}/${test.name}.`);
  const otherCpuMs = medianMs(other);
  if (otherCpuMs === undefined) return sayCost(test, own, "doesn't run in the other checkout");
  const traces = own.every((run, i) => run.traceHash === other.at(i)?.traceHash)
    ? "the same traces"
    : "DIFFERENT traces";
  sayCost(test, own, `${otherCpuMs.toFixed(1)} ms in the other checkout, with ${traces}`);
}

export async function bench({ only, impl, against, json }: BenchOptions): Promise<number> {
  if (against !== undefined && !existsSync(join(against, builtPath("cli.js"))))
    throw new UsageError(`${against} has no built kit. Run "make build" there first.`);
  say(`The CPU time of a run, as the median of ${SEEDS} seeds:`);
  const measured: MeasuredTest[] = [];
  for (const test of chooseScenarios(only)) {
    const folder = resolve(impl ?? referenceOf(test.lab));
    if (against !== undefined) {
      await compare(test, folder, against);
      continue;
    }
    const program = await programFor(test, folder);
    const runs = await timeRuns(program, test, SEEDS);
    sayCost(test, runs, noteOn(test, runs));
    if (json !== undefined) measured.push({ test, runs, drawing: await drawingRatio(program, test) });
  }
  if (json === undefined || measured.length === 0) return EXIT.pass;
  // The microbenchmarks always use a Raft, regardless of which tests were selected.
  const [ofRaft] = chooseScenarios(["2b"]);
  const hasRaft = measured.some(({ test }) => /^[23]/.test(test.lab));
  const parts = await partsOf(await programFor(ofRaft, resolve((hasRaft && impl) || referenceOf(ofRaft.lab))));
  writeJson(json, benchJson(impl ?? join("solutions-private", "reference"), measured, parts));
  return EXIT.pass;
}
