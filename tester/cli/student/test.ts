/**
 * `raftlab test`: selects the tests, runs them on a submission, prints the report, and saves the results for later
 * commands.
 */
import { writeUserFile } from "../../base/user-path";
import type { WarmChecker } from "../../run/gate/warm-checker";
import { chooseJobs } from "../../run/jobs";
import { chooseStopCondition } from "../../run/order/early-stop";
import { EXIT, worstExitCode } from "../../run/outcome";
import { exitCodeOf } from "../../run/verdict";
import { WarmProcesses } from "../../run/suite-in-children";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { line, shown, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { chooseSeed, chooseSeeds } from "../choose";
import { resolveProtocol } from "../choose-protocol";
import { findTestsBeyondCourse } from "../choose-scope";
import { checkLabsSupported, detectEdition, labsInEdition } from "../course-numbers";
import { defaultLabs } from "../../course/registry";
import type { RunName } from "../../course/run-name";
import { filterScenarios, labsIn, type ListedScenario } from "../../course/choose-tests";
import { chooseTests, isMine } from "../own/own-files";
import { testMine } from "../own/test-mine";
import { loadSavedRuns, replaceOlderRuns } from "../student-suite/saved-runs";
import { runForStudent, type StudentSuite } from "../student-suite/student-suite";
import { chooseConfinement } from "../../run/sandbox/choose-confinement";
import { interruptSignal } from "../interrupt";
import { printMarks, createTerminalReport, writeResults } from "../output";
import { lcovText } from "../saved-coverage";
import { saveLatestResults } from "../latest-results";
import { sayToStderr } from "../say";
import { submissionFolder, withSubmissionHash, type SubmissionOptions } from "../submission";
import type { SuiteOutput } from "../suite-output";
import { rerunInThisProcess } from "../rerun";
import { sortByOrderOfWork } from "../../course/order-of-work";

/** The raw command-line options of `raftlab test`. */
export interface TestOptions extends SubmissionOptions {
  /** Run only tests with this text in their name or title. */
  name?: string;
  protocol?: string;
  seeds?: string;
  seed?: string;
  base: string;
  jobs?: string;
  sandbox: string;
  memory?: string;
  json?: string;
  /** The output file for branch coverage. */
  lcov?: string;
  keepGoing?: boolean;
  verbose?: boolean;
  /** Show the marks: how often each test reached what it aims for. */
  marks?: boolean;
  /** Stop at the first test that doesn't pass. */
  first?: boolean;
  /** Show every failure in full. */
  all?: boolean;
  /** Run the extra tests outside the course's scope instead of the graded tests. */
  beyond?: boolean;
  inProcess?: boolean;
  /** Look for a smaller run after a failure. */
  shrink?: boolean;
  /** Aborts the tests. A command that runs several suites shares one signal among them. */
  signal?: AbortSignal;
  /** A type checker that is loading already. It has no sandbox. */
  checker?: WarmChecker | undefined;
}

interface WatchContext {
  warm: WarmProcesses;
  signal: AbortSignal;
  /** The text that watch mode prints after each round of tests. */
  footer: Shown;
}

/**
 * The abort reason when a new round replaces the current one. The old round's results are outdated, so they aren't
 * reported.
 */
export const SUPERSEDED = "superseded";

function runOwnTests(options: TestOptions, watched: WatchContext | undefined): Promise<number> {
  const signal = watched?.signal ?? interruptSignal();
  return testMine({ ...options, signal }, (names) => test(names, options, watched));
}

function deriveRunOptions({ jobs, keepGoing = false, first, all, verbose, json, shrink, ...more }: TestOptions) {
  return {
    // By default, the report shows one failure and fits on one screen. Any option that asks for more detail turns that
    // off.
    isOneScreen: ![all, verbose, keepGoing, json, more.lcov, more.marks, more.compareWithGrade].some(Boolean),
    jobs: chooseJobs(jobs),
    keepGoing,
    endsAfter: chooseStopCondition({ first, all: all || keepGoing, seeds: more.seeds }),
    traceAlways: verbose,
    notesAbstractStates: json !== undefined,
    needsHash: (): boolean => json !== undefined,
    shrinks: shrink !== false,
  };
}

/**
 * Returns the failed runs of earlier commands, to play them again. Returns none if the command grades, stores its
 * results or names its seeds.
 */
function loadEarlierFailures(options: TestOptions, tests: readonly ListedScenario[], protocol: string): RunName[] {
  const { impl, seed, seeds = "quick", json, grades } = options;
  if (seeds !== "quick" || (seed ?? json ?? grades) !== undefined) return [];
  for (const advice of replaceOlderRuns(impl))
    sayToStderr(line`An earlier failure is no longer kept. ${shown(advice)}`);
  return loadSavedRuns(impl, tests, protocol);
}

/** Returns the tests that the arguments and options select. @throws UsageError */
export function selectTests(selectors: readonly string[], { name, beyond, impl }: TestOptions): ListedScenario[] {
  const edition = detectEdition(impl);
  if (edition !== undefined) checkLabsSupported(selectors, impl, edition);
  const tests = chooseTests(selectors.length > 0 ? selectors : labsInEdition(edition, defaultLabs()));
  const named = beyond ? findTestsBeyondCourse(tests) : tests;
  return name === undefined ? named : filterScenarios(named, name);
}

type RequestedSuite = StudentSuite & Required<Pick<StudentSuite, "protocol" | "savedRuns" | "confinement">>;

/**
 * By default, tests run in the suggested order of work, so that the first failure is the one to fix first. A full
 * report (`--all`) and a search over many seeds keep the lab part's own order.
 */
function inRunningOrder(
  tests: readonly ListedScenario[],
  { all, seeds = "quick" }: TestOptions,
): readonly ListedScenario[] {
  return !all && seeds === "quick" ? sortByOrderOfWork(tests) : tests;
}

/** Stored results list the tests in the lab part's own order, whatever order they ran in. */
function inListedOrder(suite: SuiteResult, tests: readonly ListedScenario[]): SuiteResult {
  const positionOf = (result: ScenarioResult): number =>
    tests.findIndex(({ lab, name }) => lab === result.lab && name === result.scenario);
  return { ...suite, scenarios: suite.scenarios.toSorted((a, b) => positionOf(a) - positionOf(b)) };
}

/** Turns the options into a suite of these tests, and prints any notice about the sandbox. @throws UsageError */
export function buildSuiteOptions(tests: readonly ListedScenario[], options: TestOptions): RequestedSuite {
  const protocol = resolveProtocol(labsIn(tests), options);
  const impl = submissionFolder(options, protocol);
  const seeds = chooseSeeds(options.seed, options.seeds);
  const base = chooseSeed(options.base);
  const { confinement, notice } = chooseConfinement(options.sandbox, options.memory);
  if (notice !== undefined && !options.inProcess) sayToStderr(shown(notice));
  const savedRuns = loadEarlierFailures({ ...options, impl }, tests, protocol);
  const scenarios = inRunningOrder(tests, options);
  return { impl, protocol, scenarios, seeds, base, savedRuns, confinement, ...deriveRunOptions(options) };
}

/**
 * Runs `raftlab test`, and returns the exit code. `watched` is given for a round of `--watch`, which reuses its child
 * processes.
 */
export async function test(
  selectors: readonly string[],
  options: TestOptions,
  watched?: WatchContext,
): Promise<number> {
  if (isMine(selectors)) return runOwnTests(options, watched);
  const scenarios = selectTests(selectors, options);
  const request = buildSuiteOptions(scenarios, options);
  const { impl, protocol, seeds, base, savedRuns, confinement } = request;
  const screen = {
    footer: watched?.footer,
    parts: labsIn(scenarios).length,
    hasSavedRuns: savedRuns.length > 0,
    isBeyond: options.beyond,
    protocol,
  };
  const report = createTerminalReport(impl, { verbose: options.verbose === true, printsAll: options.all }, screen);
  const warm = watched?.warm ?? new WarmProcesses(confinement, options.checker);
  const signal = watched?.signal ?? options.signal ?? interruptSignal();
  // `--in-process` makes a single run in this process, for a debugger.
  const suite = options.inProcess
    ? await inProcess(impl, scenarios, options, protocol)
    : await runForStudent({ ...request, signal, ...(watched && { startsWithLastFailure: true }) }, report, warm);
  if (watched === undefined) warm.close();
  if (signal.reason === SUPERSEDED) {
    report.abandon();
    return EXIT.unknown;
  }
  const exitCode = finishReport(report, suite, options);
  saveLatestResults(suite);
  if (options.json !== undefined)
    writeResults(options.json, withSubmissionHash(inListedOrder(suite, scenarios)), seeds, base);
  if (options.lcov !== undefined) writeUserFile(options.lcov, lcovText(impl, suite.coverage ?? []));
  return exitCode;
}

/** Returns the exit code. */
function finishReport(report: SuiteOutput, suite: SuiteResult, options: TestOptions): number {
  if (options.inProcess) report.all(suite);
  report.end(suite);
  if (options.marks) printMarks(suite);
  options.compareWithGrade?.(suite.scenarios);
  return worstExitCode([exitCodeOf(suite), EXIT[report.savedRunFailure?.verdict ?? "pass"]]);
}

async function inProcess(
  impl: string,
  scenarios: readonly ListedScenario[],
  { seed, base, sandbox }: TestOptions,
  protocol: string,
): Promise<SuiteResult> {
  if (scenarios.length !== 1)
    throw new UsageError("--in-process runs only one test. Name it, such as 2a/initial-election.");
  if (sandbox !== "none") sayToStderr(line`Warning: --in-process ignores --sandbox, so this run has no sandbox.`);
  const [scenario] = scenarios;
  const run = { lab: scenario.lab, scenario: scenario.name, seed: chooseSeed(seed ?? base), edits: "", protocol };
  return rerunInThisProcess({ run, scenario }, impl);
}
