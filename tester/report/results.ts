/**
 * Converts the results of a test suite into the JSON document that `--json FILE` writes. results-schema.ts defines its
 * format.
 */
import { findLinesOfFailure } from "../explain/replay/failure-lines";
import { formatWait, type Broken } from "../explain/diagnosis";
import type { ExplainedResult, ExplainedSuite } from "../explain/explain";
import { thoroughnessOfTests } from "../run/thoroughness";
import type { KitIdentity } from "../run/result";
import type { RunOutcome } from "../run/outcome";
// Import only the type, so that the schema library is loaded only by code that reads such a file.
import type { Results } from "./results-schema";
import { scoreLabs } from "./lab-scores";
import { buildCodeContext } from "./code-context";

export interface ResultsContext {
  kit: KitIdentity;
  seeds: { choice: string; base: number };
  verdict: Results["verdict"];
  exitCode: number;
}

type StoredRun = Results["scenarios"][number]["runs"][number];
type StoredDiagnosis = NonNullable<StoredRun["diagnosis"]>;

/** Drops the fields that the run's position in the file implies, and those that only the grader or a page needs. */
function toStoredRun({ lab, scenario, logsLines, prints, performance, ...run }: RunOutcome): StoredRun {
  // Drop a passing run's output: it is rarely read, and thousands of runs would fill a disk.
  return run.verdict === "pass" ? { ...run, story: [], logs: [] } : run;
}

function collectExecutedLines(result: ExplainedResult): StoredRun["ran"] {
  const events = findLinesOfFailure(result).map(({ n, atUs, server, lines }) => {
    const listed = lines.map(({ file, line, text, outcome, rare }) => ({ file, line, text, outcome, rare }));
    return { n, atUs, server, lines: listed };
  });
  return events.length === 0 ? undefined : events;
}

/** Returns the steps that led to the failure, and the faults between them. */
function toStoredStory(result: ExplainedResult): StoredDiagnosis["story"] {
  const steps = buildCodeContext(result).tell?.().steps ?? [];
  const rows = steps.flatMap((step) => (step.faults ? [step.faults, step] : step));
  return rows.map(({ n, atUs, text }) => ({ n, atUs, text }));
}

/** Leaves out the fields that only guide the code frame and the narrative, and writes each wait as one line. */
function toStoredDiagnosis(result: ExplainedResult): StoredDiagnosis | undefined {
  const { runReport } = result;
  if (runReport?.diagnosis === undefined) return undefined;
  const { broken, otherMistake, facts, waiting } = runReport.diagnosis;
  const toStored = ({ subcase, method, index, term, earlier, repeatsViolation, ...rest }: Broken) => rest;
  return {
    ...runReport.diagnosis,
    broken: broken.map(toStored),
    otherMistake: otherMistake && toStored(otherMistake),
    story: toStoredStory(result),
    facts: facts?.map(({ kind, text }) => ({ kind, text })),
    waiting: waiting.map((wait) => ({ server: wait.server, sinceUs: wait.sinceUs, text: formatWait(wait) })),
  };
}

function toStoredScenario(result: ExplainedResult): Results["scenarios"][number] {
  const { lab, scenario, title, points, earned, verdict, isComplete, seedsPlanned, wallMs, shown } = result;
  const runs = result.runs.map((run) =>
    // Only the one run that the report shows for this test has a diagnosis.
    run === shown
      ? { ...toStoredRun(run), diagnosis: toStoredDiagnosis(result), ran: collectExecutedLines(result) }
      : toStoredRun(run),
  );
  return { lab, scenario, title, points, earned, verdict, isComplete, seedsPlanned, wallMs, runs };
}

export function buildResults(suite: ExplainedSuite, { kit, seeds, verdict, exitCode }: ResultsContext): Results {
  const { impl, submissionHash, problems, scenarios, isInterrupted, fault, wallMs } = suite;
  return {
    format: "raftlab/results/1",
    kit,
    submission: { impl, hash: submissionHash },
    seeds,
    verdict,
    exitCode,
    isInterrupted,
    fault,
    problems,
    labs: scoreLabs(scenarios).map(({ points: _, pointsRun, ...score }) => ({
      ...score,
      points: pointsRun,
      thoroughness: thoroughnessOfTests(scenarios.filter(({ lab }) => lab === score.lab)),
    })),
    scenarios: scenarios.map(toStoredScenario),
    wallMs,
  };
}
