/**
 * `raftlab test`: selects the tests, runs them on a submission, prints the report, and saves the results for later
 * commands.
 */
import { chooseJobs } from "../../run/jobs";
import { endOf } from "../../run/order/early-stop";
import { EXIT, worstExitCode } from "../../run/outcome";
import { exitCodeOf } from "../../run/verdict";
import { WarmProcesses } from "../../run/suite-in-children";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { line, shown, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { chooseSeed, chooseSeeds } from "../choose";
import { protocolFor } from "../choose-protocol";
import { beyondIn } from "../choose-scope";
import { checkLabsSupported, editionAt } from "../course-numbers";
import { defaultLabs } from "../../course/registry";
import type { RunName } from "../../course/run-name";
import { filterScenarios, labsIn, type ListedScenario } from "../../course/choose-tests";
import { isInEdition } from "../../course/editions";
import { chooseTests, isMine } from "../own/own-files";
import { testMine } from "../own/test-mine";
import { keptRuns } from "../student-suite/kept-tokens";
import { runForStudent, type StudentSuite } from "../student-suite/student-suite";
import { confinementFrom } from "../../run/sandbox/choose-confinement";
import { interruptSignal } from "../interrupt";
import { printMarks, terminalReport, writeAsked, writeResults } from "../output";
import { lcovText } from "../kept-coverage";
import { keepLatest } from "../latest-results";
import { sayAside } from "../say";
import { submissionFolder, withSubmissionHash, type SubmissionAsked } from "../submission";
import type { SuiteOutput } from "../suite-output";
import { runHere } from "../rerun";
import { inOrderOfWork } from "../../course/order-of-work";

/** The raw command-line options of `raftlab test`. */
export interface TestOptions extends SubmissionAsked {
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
  /** Show the marks: how often each test created the situations that it aims for. */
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

function mine(options: TestOptions, watched: WatchContext | undefined): Promise<number> {
  const signal = watched?.signal ?? interruptSignal();
  return testMine({ ...options, signal }, (names) => test(names, options, watched));
}

function howToRun({ jobs, keepGoing = false, first, all, verbose, json, shrink, ...more }: TestOptions) {
  return {
    isOneScreen: ![all, verbose, keepGoing, json, more.lcov, more.marks, more.compareWithGrade].some(Boolean),
    jobs: chooseJobs(jobs),
    keepGoing,
    endsAfter: endOf({ first, all: all || keepGoing, seeds: more.seeds }),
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
function earlierFailuresFor(options: TestOptions, tests: readonly ListedScenario[], protocol: string): RunName[] {
  const { impl, seed, seeds = "quick", json, grades } = options;
  return seeds === "quick" && (seed ?? json ?? grades) === undefined ? keptRuns(impl, tests, protocol) : [];
}

/** Returns the tests that the arguments and options select. @throws UsageError */
export function testsAskedFor(what: readonly string[], { name, beyond, impl }: TestOptions): ListedScenario[] {
  const edition = editionAt(impl);
  if (edition !== undefined) checkLabsSupported(what, impl, edition);
  const tests = chooseTests(what.length > 0 ? what : defaultLabs().filter((lab) => isInEdition(edition, lab)));
  const named = beyond ? beyondIn(tests) : tests;
  return name === undefined ? named : filterScenarios(named, name);
}

type AskedSuite = StudentSuite & Required<Pick<StudentSuite, "protocol" | "kept" | "confinement">>;

/** A full report and a search over many seeds keep the lab part's own order. */
function inRunningOrder(
  tests: readonly ListedScenario[],
  { all, seeds = "quick" }: TestOptions,
): readonly ListedScenario[] {
  return !all && seeds === "quick" ? inOrderOfWork(tests) : tests;
}

/** Stored results list the tests in the lab part's own order, whatever order they ran in. */
function inListedOrder(suite: SuiteResult, tests: readonly ListedScenario[]): SuiteResult {
  const placeOf = (result: ScenarioResult): number =>
    tests.findIndex(({ lab, name }) => lab === result.lab && name === result.scenario);
  return { ...suite, scenarios: suite.scenarios.toSorted((a, b) => placeOf(a) - placeOf(b)) };
}

/** Turns the options into a suite of these tests, and prints any notice about the sandbox. @throws UsageError */
export function suiteAskedFor(tests: readonly ListedScenario[], options: TestOptions): AskedSuite {
  const protocol = protocolFor(labsIn(tests), options);
  const impl = submissionFolder(options, protocol);
  const seeds = chooseSeeds(options.seed, options.seeds);
  const base = chooseSeed(options.base);
  const { confinement, notice } = confinementFrom(options.sandbox, options.memory);
  if (notice !== undefined) sayAside(shown(notice));
  const kept = earlierFailuresFor({ ...options, impl }, tests, protocol);
  const scenarios = inRunningOrder(tests, options);
  return { impl, protocol, scenarios, seeds, base, kept, confinement, ...howToRun(options) };
}

export async function test(what: readonly string[], options: TestOptions, watched?: WatchContext): Promise<number> {
  if (isMine(what)) return mine(options, watched);
  const scenarios = testsAskedFor(what, options);
  const request = suiteAskedFor(scenarios, options);
  const { impl, protocol, seeds, base, kept, confinement } = request;
  const screen = { footer: watched?.footer, parts: labsIn(scenarios).length, hasKept: kept.length > 0, protocol };
  const report = terminalReport(impl, { verbose: options.verbose === true, printsAll: options.all }, screen);
  const { warm = new WarmProcesses(confinement), signal = options.signal ?? interruptSignal() } = watched ?? {};
  const suite = options.inProcess
    ? await inProcess(impl, scenarios, options, protocol)
    : await runForStudent({ ...request, signal, ...(watched && { startsWithLastFailure: true }) }, report, warm);
  if (watched === undefined) warm.close();
  if (signal.reason === SUPERSEDED) {
    report.abandon();
    return EXIT.unknown;
  }
  const exitCode = finishReport(report, suite, options);
  keepLatest(suite);
  if (options.json !== undefined)
    writeResults(options.json, withSubmissionHash(inListedOrder(suite, scenarios)), seeds, base);
  if (options.lcov !== undefined) writeAsked(options.lcov, lcovText(impl, suite.coverage ?? []));
  return exitCode;
}

/** Returns the exit code. */
function finishReport(report: SuiteOutput, suite: SuiteResult, options: TestOptions): number {
  if (options.inProcess) report.all(suite);
  report.end(suite);
  if (options.marks) printMarks(suite);
  options.compareWithGrade?.(suite.scenarios);
  return worstExitCode([exitCodeOf(suite), EXIT[report.keptFailure?.verdict ?? "pass"]]);
}

async function inProcess(
  impl: string,
  scenarios: readonly ListedScenario[],
  { seed, base, sandbox }: TestOptions,
  protocol: string,
): Promise<SuiteResult> {
  if (scenarios.length !== 1)
    throw new UsageError("--in-process runs only one test. Name it, such as 2a/initial-election.");
  if (sandbox !== "none") sayAside(line`Warning: --in-process ignores --sandbox, so this run has no sandbox.`);
  const [scenario] = scenarios;
  const run = { lab: scenario.lab, scenario: scenario.name, seed: chooseSeed(seed ?? base), edits: "", protocol };
  return runHere({ run, scenario }, impl);
}
