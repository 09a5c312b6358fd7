/**
 * Stores each test's latest result, for `raftlab progress` and for rerunning failed tests in `--watch`.
 *
 * A score can be provisional. Besides its ordinary runs, a test has extra runs: audits, which replay a passing run and
 * then inject faults, and walks, which inject random faults from the start. If a lab part has a failure, each of its
 * tests also gets some spare seeds.
 */
import { join, resolve } from "node:path";
import { BUILT } from "../base/outputs";
import { projectRoot } from "../base/kit-root";
import { tryReadJson } from "../base/read-text";
import { sha256 } from "../base/platform/sha256";
import { ignoreMachineErrors } from "../base/machine-error";
import { writeWholeFile } from "../base/whole-file";
import type { ScenarioResult, SuiteResult } from "../run/result";
import type { Verdict } from "../run/outcome";
import { findScenario, scenariosOf } from "../course/registry";
import { seedCountOf } from "../course/tiers";
import { serviceFiles } from "../course/roles";
import { detectLanguage, Sources } from "../submission/sources";
import { roundPoints } from "../score/round-points";
import type { Family } from "../score/families";
import type { PenalizedRun, TestScore } from "../score/test-score";

export interface LatestResult {
  verdict: Verdict;
  /** The hash of the sources when the test ran; see {@link hashSources}. */
  code: string;
  /** The hash of the compiled program that ran, if it is known. */
  compiled?: string | undefined;
  /** Set if only an audit or a walk failed or was skipped, in which case the test keeps its points. */
  keepsPoints?: true;
  /** The failed extra run that cost the test points, if any. A `TestScore` calls this field `penalizedBy`. */
  cappedBy?: PenalizedRun | undefined;
  /** The families (kinds) of audits and walks that failed. */
  failedFamilies?: Family[] | undefined;
  /** The share of its points that the test earned, from 0 to 1. */
  share: number;
  /** What the result still lacks before its score is final, such as more runs or audits. */
  lacks?: TestScore["lacks"];
  /** The seed that failed, if any. */
  failedSeed?: number | undefined;
}

/** A suite's result, with the hash of the compiled program that each lab part ran. */
export interface StudentResult extends SuiteResult {
  compiled?: ReadonlyMap<string, string>;
}

/** Results by submission path, then by test name (`2a/initial-election`). */
type ResultsBySubmission = Record<string, Record<string, LatestResult> | undefined>;

const FORMAT = "raftlab/latest/1";

export const LATEST_FILE = `${BUILT}/latest.json`;

function readResults(file: string): ResultsBySubmission {
  // A truncated file counts as empty. Later runs will rebuild it.
  const saved = tryReadJson(file) as { format: string; results: ResultsBySubmission } | undefined;
  const results = saved?.format === FORMAT ? saved.results : {};
  for (const tests of Object.values(results)) for (const result of Object.values(tests ?? {})) upgradeResult(result);
  return results;
}

/** An early file has no `share` and no `lacks`, so they are inferred from the verdict. */
function upgradeResult(result: Partial<LatestResult>): void {
  const { verdict, keepsPoints, share } = result;
  if (share !== undefined) return;
  result.share = verdict === "pass" || keepsPoints ? 1 : 0;
  result.lacks = verdict !== "unknown" ? "spare seeds" : keepsPoints ? "audits" : "runs";
}

/** Returns a hash of the submission's current sources. */
export function hashSources(impl: string): string {
  return sha256(new Sources(impl, undefined, serviceFiles()).files.flatMap(({ name, text }) => [name, text]));
}

/** Returns a submission's latest results by test name (`2a/initial-election`). */
export function latestResults(impl: string, project = projectRoot()): Readonly<Record<string, LatestResult>> {
  return readResults(join(project, LATEST_FILE))[resolve(impl)] ?? {};
}

/**
 * Returns what a test's score still lacks. Whether a test needs spare seeds depends on all tests of its lab part, so
 * the score stays provisional if the suite ran only some of them.
 */
function whatIsMissing({ lab, lacks, verdict }: ScenarioResult, suite: readonly ScenarioResult[]): TestScore["lacks"] {
  const hasRun = (name: string): boolean => suite.some((each) => each.lab === lab && each.scenario === name);
  const isSettled = verdict === "not-started" || scenariosOf(lab).every(({ name }) => hasRun(name));
  return lacks ?? (isSettled ? undefined : "spare seeds");
}

function toLatestResult(
  result: ScenarioResult,
  suite: readonly ScenarioResult[],
  sourcesHash: string,
  compiled?: string,
): LatestResult {
  const { points, earned, penalizedBy: cappedBy, failedFamilies, lacks } = result;
  // A pass isn't final until its audits and walks have run.
  const verdict = lacks === "audits" && result.verdict === "pass" ? "unknown" : result.verdict;
  const keepsPoints = verdict !== "pass" && earned > 0 && earned === points;
  const score = {
    share: points === 0 ? 0 : earned / points,
    lacks: whatIsMissing(result, suite),
    cappedBy,
    failedFamilies,
  };
  const failedSeed = verdict === "fail" ? result.shown?.seed : undefined;
  return { verdict, code: sourcesHash, compiled, failedSeed, ...(keepsPoints && { keepsPoints }), ...score };
}

/**
 * Whether a stored failure should stay in place of a new, better result. It should if the program is the same and the
 * new suite didn't run the seed that failed, as after `make test-2a SEED=1`.
 */
function stillFails(previous: LatestResult | undefined, current: LatestResult, { runs }: ScenarioResult): boolean {
  if (previous?.failedSeed === undefined || runs.some(({ seed }) => seed === previous.failedSeed)) return false;
  const isSameProgram =
    previous.code === current.code || (current.compiled !== undefined && previous.compiled === current.compiled);
  return isSameProgram && (current.verdict !== "fail" || current.share > previous.share);
}

/** Returns the score that a stored result gives a test with these points. */
export function storedScore(latest: LatestResult, points: number): TestScore {
  const { cappedBy: penalizedBy, failedFamilies, share, lacks } = latest;
  return { points, earned: roundPoints(points * share), penalizedBy, failedFamilies, lacks };
}

/**
 * Saves a suite's results, except for passes with fewer seeds than usual, which aren't conclusive. Write errors are
 * ignored.
 */
export function saveLatestResults(
  { impl, scenarios, compiled }: Pick<StudentResult, "impl" | "scenarios" | "compiled">,
  project = projectRoot(),
): void {
  const language = detectLanguage(impl);
  const conclusive = scenarios.filter(({ lab, scenario, verdict, runs }) => {
    const usualSeedCount = language?.quickSeeds ?? seedCountOf(findScenario(lab, scenario) ?? {}, "quick");
    return verdict !== "pass" || runs.length >= usualSeedCount;
  });
  if (conclusive.length === 0) return;
  const file = join(project, LATEST_FILE);
  ignoreMachineErrors(() => {
    const code = hashSources(impl);
    const results = readResults(file);
    const submissionResults = (results[resolve(impl)] ??= {});
    for (const result of conclusive) {
      const name = `${result.lab}/${result.scenario}`;
      const current = toLatestResult(result, scenarios, code, compiled?.get(result.lab));
      if (!stillFails(submissionResults[name], current, result)) submissionResults[name] = current;
    }
    writeWholeFile(file, JSON.stringify({ format: FORMAT, results }));
  });
}
