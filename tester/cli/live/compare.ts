/** `raftlab live test`: tests in the simulator and on real processes, side by side. */
import { join, relative } from "node:path";
import {
  alignRight,
  cutShown,
  formatFixed,
  joinShown,
  line,
  padded,
  paragraph,
  shownLine,
  type Shown,
} from "../../base/text/shown";
import { BUILT } from "../../base/outputs";
import { counted } from "../../base/text/counted";
import { projectRoot } from "../../base/kit-root";
import { sumBy } from "../../base/sum";
import { UsageError } from "../../base/usage-error";
import pLimit from "p-limit";
import { testReal, combineResults } from "../../live/real-test";
import type { Role } from "../../submission/compiler/compile";
import type { Program } from "../../engine/runtime/program";
import { labName } from "../../report/terminal/test-lines";
import { createProgress } from "../../report/terminal/progress";
import { chooseJobs } from "../../run/jobs";
import { exitCodeOf } from "../../run/verdict";
import { runSuite } from "../../run/suite-in-children";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { canRunOnRealProcesses } from "../../course/scenario";
import { chooseScenarios, type ListedScenario, labsIn } from "../../course/choose-tests";
import { seedsFor } from "../../course/tiers";
import { chooseSeeds } from "../choose";
import { resolveProtocol } from "../choose-protocol";
import { interruptSignal } from "../interrupt";
import { compileForLive } from "./options";
import { createTerminalReport } from "../output";
import { say } from "../say";
import { resolveSubmission } from "../submission";

interface LiveTestOptions {
  impl: string;
  protocol?: string;
  seeds: string;
  jobs?: string;
}

/** Test titles are truncated to this width, so that a line fits in 80 columns. */
const TITLE_WIDTH = 42;

/** Executes the same runs in the simulator and on real processes, and compares them. Returns the exit code. */
export async function testLive(what: readonly string[], options: LiveTestOptions): Promise<number> {
  const chosen = chooseScenarios(what);
  const scenarios = chosen.filter(canRunOnRealProcesses);
  if (scenarios.length === 0)
    throw new UsageError(
      "These tests need the simulator. They intercept messages, measure your code's speed, change the voters, or use a service that a live cluster can't run.",
    );
  const protocol = resolveProtocol(labsIn(scenarios), options);
  const impl = resolveSubmission(options.impl, protocol);
  const seeds = chooseSeeds(undefined, options.seeds);
  const jobs = chooseJobs(options.jobs);
  const signal = interruptSignal();
  const simulated = await runSuite(
    { impl, protocol, scenarios, seeds, base: 1, edits: "", jobs, keepGoing: true, signal },
    {},
  );
  if (simulated.problems.length > 0 || simulated.fault !== undefined || simulated.isInterrupted) {
    const report = createTerminalReport(impl);
    if (simulated.problems.length > 0) report.problems(simulated.problems);
    report.end({ ...simulated, scenarios: [] });
    return exitCodeOf(simulated);
  }
  const programs = await compilePrograms(scenarios, impl, protocol);
  const count = sumBy(scenarios, (scenario) => seedsFor(seeds, 1, scenario).length);
  if (chosen.length > scenarios.length)
    say(line`Skipped ${counted(chosen.length - scenarios.length, "test")} that can run only in the simulator.`);
  const bar = createProgress(process.stderr);
  let done = 0;
  const runReal = async (scenario: ListedScenario, seed: number): Promise<ScenarioResult> => {
    const program = programs.get(scenario.role ?? "raft")!;
    const result = await testReal({ program, scenario, seed, file: recordingPath(scenario, seed), signal });
    bar.update(++done, count);
    return result;
  };
  const limit = pLimit(jobs);
  // The simulator groups the tests by role. The real runs take its order, so that the results pair up by position.
  const ordered = simulated.scenarios.map(({ lab, scenario }) =>
    scenarios.find((each) => each.lab === lab && each.name === scenario)!,
  );
  const pendingRuns = ordered.map((scenario) =>
    seedsFor(seeds, 1, scenario).map((seed) => limit(runReal, scenario, seed)),
  );
  // Avoids unhandled rejections. The loop below awaits each promise, possibly much later.
  for (const each of pendingRuns.flat()) each.catch(() => undefined);
  const real: ScenarioResult[] = [];
  for (const [i, testRuns] of pendingRuns.entries()) {
    const result = combineResults(await Promise.all(testRuns));
    if (signal.aborted) break;
    bar.clear();
    if (result.lab !== real.at(-1)?.lab) say(formatHeader(result.lab, i === 0));
    say(formatRow(simulated.scenarios[i], result));
    real.push(result);
  }
  bar.clear();
  return conclude(impl, simulated, { ...simulated, scenarios: real, isInterrupted: signal.aborted });
}

function recordingPath({ lab, name }: ListedScenario, seed: number): string {
  return relative(process.cwd(), join(projectRoot(), BUILT, "live-tests", `${lab}-${name}-${seed}.jsonl`));
}

/**
 * Compiles the submission for each role that the scenarios need. It is known to compile, since the simulator has run
 * it.
 */
async function compilePrograms(
  scenarios: readonly ListedScenario[],
  impl: string,
  protocol: string,
): Promise<Map<Role, Program>> {
  const programs = new Map<Role, Program>();
  for (const { lab, role = "raft" } of scenarios) {
    if (!programs.has(role)) programs.set(role, (await compileForLive({ impl, lab, protocol }))!);
  }
  return programs;
}

function formatHeader(lab: string, isFirst: boolean): Shown {
  const columns = line`${alignRight(line`simulator`, 18)}${alignRight(line`real processes`, 20)}`;
  const head = line`${padded(line`Lab ${labName(lab)}`, TITLE_WIDTH)}${columns}`;
  return isFirst ? head : paragraph([line``, head]);
}

/** Formats a row with the passing runs and their average duration: `initial election 3 of 3 4.6 s 3 of 3 4.7 s`. */
function formatRow(simulated: ScenarioResult, real: ScenarioResult): Shown {
  const title = padded(cutShown(shownLine(real.title), TITLE_WIDTH - 1), TITLE_WIDTH);
  return line`${title}${alignRight(formatCell(simulated), 18)}${alignRight(formatCell(real), 20)}`;
}

function formatCell({ runs, seedsPlanned }: ScenarioResult): Shown {
  const passed = runs.filter(({ verdict }) => verdict === "pass").length;
  const seconds = sumBy(runs, ({ stats }) => stats.virtualUs / 1_000_000) / runs.length;
  return line`${passed} of ${seedsPlanned}${alignRight(formatFixed(seconds, 1), 6)} s`;
}

/**
 * Prints the failures in the simulator, then on real processes, then the tests whose verdicts differ. Returns the exit
 * code.
 */
function conclude(impl: string, simulated: SuiteResult, real: SuiteResult): number {
  printFailures(impl, line`In the simulator:`, simulated.scenarios);
  printFailures(impl, line`On real processes:`, real.scenarios);
  const isKnown = ({ verdict }: ScenarioResult): boolean => verdict !== "unknown";
  const known = real.scenarios.filter((each, i) => isKnown(each) && isKnown(simulated.scenarios[i]));
  const differing = real.scenarios.filter(
    (each, i) => known.includes(each) && each.verdict !== simulated.scenarios[i].verdict,
  );
  const names = differing.map(({ lab, scenario }) => line`${shownLine(lab)}/${shownLine(scenario)}`);
  if (names.length > 0) say(line`\nThe simulator and real processes disagree on ${joinShown(names, ", ")}.`);
  else if (known.length > 0) say(line`\nThe simulator and real processes agree on ${counted(known.length, "test")}.`);
  return exitCodeOf({ ...real, scenarios: [...simulated.scenarios, ...real.scenarios] });
}

function printFailures(impl: string, head: Shown, results: readonly ScenarioResult[]): void {
  const others = results.filter(({ verdict }) => verdict !== "pass");
  if (others.length === 0) return;
  say(line`\n${head}`);
  const report = createTerminalReport(impl);
  for (const each of others) report.scenario(each);
  report.endPart();
}
