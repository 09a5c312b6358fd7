/**
 * Checks that a submission is deterministic: repeats a few runs of a lab part in a separate process, and compares the
 * traces. That process has executed nothing but the submission's earlier repeated runs.
 *
 * A run should depend only on its seed, but a program can detect what its process ran before. For example, the maximum
 * recursion depth depends on which functions V8 has optimized. Repeating runs ensures that such a program gains
 * nothing.
 *
 * Turning V8's optimizer off would cost too much. A submission keeps the process for all its lab parts, because
 * starting one costs more than its runs. After a confirmed difference, or with less than the default `--memory`, the
 * next lab part gets a new one.
 */
import { unique, without } from "../../base/lists";
import { sortBy } from "../../base/sort-by";
import { indexBy } from "../../base/index-by";
import { line, paragraph, shown } from "../../base/text/shown";
import { sha256 } from "../../base/platform/sha256";
import { sumBy } from "../../base/sum";
import { wordsOfLaw } from "../../explain/law-words";
import { DEFAULT_IMPL, npxReplayCommand } from "../../report/run-commands";
import type { FreshRuns } from "../../run/fresh-runs";
import type { RunOutcome } from "../../run/outcome";
import type { RunRequest } from "../../run/child/child-messages";
import type { ScenarioResult } from "../../run/result";
import { planHash, scheduleOf, type LabPlan } from "../plan";
import type { TestGrade, Failure } from "../result";

/**
 * The number of runs to repeat for each lab part. They share one process, because starting one takes longer than a run.
 */
export const REPEATED_RUNS = 2;

/** The id of the law that an unrepeatable run violates. */
const REPEATABILITY_LAW = "same-run-same-events";
const UNREPEATABLE_MESSAGE =
  "This run gave a different result when it was repeated in a fresh process, so the program depends on the machine.";
/** The note attached to a test that isn't repeatable. Students see the note, so it doesn't identify the run. */
export const UNREPEATABLE_NOTE =
  "The program depends on the machine: a run of this test gave a different result when it was repeated in a fresh process.";

export interface Repetition {
  /** For each scenario, the run whose result differed. */
  otherwise: ReadonlyMap<string, RunOutcome>;
  /** The scenarios with a repeated run that was killed, so that it couldn't be compared. */
  unfinished: ReadonlySet<string>;
  cpuMs: number;
}

/** Returns whether a run has a trace to compare. A killed run has none, nor has a passing one outside the sample. */
function isComparable({ traceHash }: RunOutcome): boolean {
  return traceHash !== "";
}

/**
 * Repeats a sample of a lab part's runs. If one of them differs, it also repeats one run of every other test.
 *
 * @param key identifies the program; together with the plan's seeds, it selects the sample
 * @throws KitError or GivenUp, from the pool
 */
export async function repeatSampleOfRuns(
  results: readonly ScenarioResult[],
  plan: LabPlan,
  key: string,
  runInFreshProcess: FreshRuns,
): Promise<Repetition> {
  const runs = results.flatMap((result) => result.runs.filter(isComparable));
  let cpuMs = 0;
  const unfinished = new Set<string>();
  const findDiffering = async (chosen: readonly RunOutcome[]): Promise<RunOutcome[]> => {
    if (chosen.length === 0) return [];
    const again = await runInFreshProcess(chosen.map(requestOf));
    cpuMs += sumBy(again, (run) => run.cpuMs);
    for (const run of chosen.filter((_, i) => !isComparable(again[i]))) unfinished.add(run.scenario);
    return chosen.filter(({ traceHash }, i) => isComparable(again[i]) && again[i].traceHash !== traceHash);
  };
  const confirmed: RunOutcome[] = [];
  const isPlanned = planSample(plan, key);
  const planned = runs.filter(({ scenario, seed }) => isPlanned(scenario, seed));
  // A planned seed doesn't run if an earlier one has ended its test.
  const sample = unique([...planned, ...pickSample(runs, plan, key)]).slice(0, REPEATED_RUNS);
  // One difference could be the machine's fault, so confirm it in a second fresh process.
  for (const run of await findDiffering(sample)) confirmed.push(...(await findDiffering([run])));
  if (confirmed.length > 0) {
    const others = results.filter(({ scenario }) => confirmed.every((run) => run.scenario !== scenario));
    const last = others.flatMap(({ scenario }) => runs.filter((run) => run.scenario === scenario).slice(-1));
    for (const run of without(last, sample)) confirmed.push(...(await findDiffering([run])));
  }
  return { otherwise: indexBy(confirmed, "scenario"), unfinished, cpuMs };
}

function requestOf({ lab, scenario, seed, edits }: RunOutcome): RunRequest {
  return { lab, scenario, seed, edits, trace: "never" };
}

type SeedOfTest = Pick<RunOutcome, "scenario" | "seed">;

/** Chooses the runs to repeat before any has run, so that no other passing run has to be hashed. */
export function planSample(plan: LabPlan, key: string): (scenario: string, seed: number) => boolean {
  const planned = plan.tests.flatMap((test) => scheduleOf(test).seeds.map((seed) => ({ scenario: test.name, seed })));
  const sample = pickSample(planned, plan, key);
  return (scenario, seed) => sample.some((run) => run.scenario === scenario && run.seed === seed);
}

/**
 * Picks runs by a hash, which students can't predict without the salt. It picks from the later half of the
 * runs, because the early ones ran in nearly fresh processes anyway.
 */
function pickSample<Run extends SeedOfTest>(runs: readonly Run[], plan: LabPlan, key: string): Run[] {
  const secret = `${planHash(plan)} ${key}`;
  const rank = ({ scenario, seed }: Run): string => sha256([`${secret} ${scenario} ${seed}`]);
  const later = runs.slice(runs.length > REPEATED_RUNS ? Math.min(runs.length >> 1, runs.length - REPEATED_RUNS) : 0);
  return sortBy(later, rank).slice(0, REPEATED_RUNS);
}

/** Returns a test's result, updated with the outcome of the repeated runs. */
export function applyRepetition(test: TestGrade, { otherwise, unfinished }: Repetition): TestGrade {
  const run = otherwise.get(test.scenario);
  if (run !== undefined) return asUnrepeatable(test, run);
  if (!unfinished.has(test.scenario) || test.earned === 0) return test;
  const reason = "A run took too much time or memory when it was repeated in a fresh process.";
  return { ...test, verdict: "unknown", reason, failure: undefined };
}

/** Gives zero points to a test that isn't repeatable. A test that had already failed keeps its own failure. */
export function asUnrepeatable(test: TestGrade, run: RunOutcome): TestGrade {
  const noted: TestGrade = { ...test, earned: 0, note: UNREPEATABLE_NOTE, isUnrepeatable: true };
  return test.verdict === "pass" || test.earned > 0
    ? { ...noted, verdict: "fail", failure: buildUnrepeatableFailure(run) }
    : noted;
}

function buildUnrepeatableFailure({ token }: RunOutcome): Failure {
  const words = wordsOfLaw(REPEATABILITY_LAW);
  const facts = { expected: "the same events for the same seed, in every process", got: "different events" } as const;
  const text = [
    shown(words.title),
    line``,
    line`  ${UNREPEATABLE_MESSAGE}`,
    line`    expected  ${facts.expected}`,
    line`    got       ${facts.got}`,
    line``,
    line`  Often: ${shown(words.often)}`,
  ];
  return {
    token,
    violation: {
      law: REPEATABILITY_LAW,
      ...words,
      n: 0,
      atUs: 0,
      servers: [],
      what: UNREPEATABLE_MESSAGE,
      ...facts,
      frames: [],
    },
    message: paragraph([...text, line``, line`  Replay:    ${npxReplayCommand(token, DEFAULT_IMPL)}`]),
    outline: paragraph(text),
    cause: words.title,
    clarity: "clue",
  };
}
