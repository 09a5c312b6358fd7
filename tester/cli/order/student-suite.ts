/** Runs a suite interactively, and reports each result as soon as it is known. */
import type { Program } from "../../engine/realm/program";
import { withRunReport } from "../../explain/explain";
import { firstToFix } from "../../explain/first-to-fix";
import { compiledHash } from "../../run/gate/compiled-hash";
import type { ScenarioResult } from "../../run/result";
import type { SuiteListener, SuiteOptions } from "../../run/suite";
import { runSuite, type WarmProcesses } from "../../run/suite-in-children";
import { comparedForFirst } from "../comparing-runs";
import { keepFailure } from "../kept-failure";
import type { StudentResult } from "../latest-results";
import type { SuiteOutput } from "../suite-output";
import { keepLastFailures, lastFailures } from "./last-failures";

export type Output = Pick<
  SuiteOutput,
  "problems" | "warnings" | "progress" | "early" | "scenario" | "endPart" | "compared"
>;

export interface StudentSuite extends SuiteOptions {
  /** Look for a smaller run after a failure. */
  shrinks: boolean;
  /** Start with the runs that failed last time, and show the first one that still fails. */
  startsWithLastFailure?: boolean;
  /** Whether the user sees only one failure and the score, so that work on anything else would be wasted. */
  isOneScreen?: boolean;
}

/** A suite's findings so far: last time's failures that recurred, the finished tests, and each lab part's program hash. */
interface Found {
  again: ScenarioResult[];
  results: ScenarioResult[];
  compiled: Map<string, string>;
}

/** Runs the suite and saves its failures for later commands. Never rejects. */
export async function runForStudent(
  options: StudentSuite,
  output: Output,
  warm?: WarmProcesses,
): Promise<StudentResult> {
  const { impl, shrinks, isOneScreen = false, startsWithLastFailure = isOneScreen } = options;
  const found: Found = { again: [], results: [], compiled: new Map() };
  const early = startsWithLastFailure ? lastFailures(impl) : [];
  const compare = shrinks ? comparedForFirst(() => firstOf(found), !isOneScreen) : undefined;
  const needsOnlyScore = (): boolean => isOneScreen && firstOf(found, false) !== undefined;
  const asked = { ...options, early, compare, needsOnlyScore, inspects: "failed", notesBranches: true } as const;
  const suite = await runSuite(asked, listenerFor(options, output, found), warm);
  // If one of last time's failures recurred before an interrupt, remember that run, because its test may have no result yet.
  const known = suite.isInterrupted && found.again.length > 0 ? found.again.slice(0, 1) : suite.scenarios;
  keepLastFailures(impl, known, firstOf(found));
  return { ...suite, compiled: found.compiled };
}

/** Returns the failure that is shown to the student in full. See `firstToFix` for `isAll`. */
function firstOf({ again, results }: Found, isAll = true): ScenarioResult | undefined {
  const lab = results.find(({ verdict }) => verdict === "fail")?.lab;
  return again[0] ?? firstToFix(results.filter((each) => each.lab === lab).map(withRunReport), isAll);
}

function listenerFor(
  { scenarios, endsAfter, signal }: SuiteOptions,
  output: Output,
  { again, results, compiled }: Found,
): SuiteListener {
  const endsPart = (result: ScenarioResult): boolean =>
    scenarios.filter(({ lab }) => lab === result.lab).at(-1)!.name === result.scenario || endsAfter?.(result) === true;
  const keeping =
    (tell: (result: ScenarioResult, program: Program) => void) => (result: ScenarioResult, program: Program) => {
      keepFailure(result, program);
      tell(result, program);
    };
  return {
    problems: (problems) => output.problems(problems),
    warnings: (warnings) => output.warnings(warnings),
    progress: (done, total) => output.progress(done, total),
    // A diagnosis is cached, so the report reuses this one.
    prepareEarly: withRunReport,
    early: keeping((result) => {
      again.push(result);
      output.early(result);
    }),
    scenario: keeping((result, program) => {
      if (!compiled.has(result.lab)) compiled.set(result.lab, compiledHash(program));
      results.push(result);
      output.scenario(result);
      if (endsPart(result) && !signal?.aborted) output.endPart();
    }),
    compared: keeping((result) => output.compared(result)),
  };
}
