/**
 * Saves the tokens (the text that replays a run) of a submission's counterexamples and failed replays, so that `raftlab
 * test` can run them first.
 */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { groupsBy } from "../../base/lists";
import { sha256 } from "../../base/platform/sha256";
import { readText } from "../../base/read-text";
import { writeIfPossible } from "../../base/whole-file";
import { fullName, type ListedScenario } from "../../course/choose-tests";
import { everyTestOf, findScenario, isLab, protocolOfLab, scenariosOf } from "../../course/registry";
import type { RunName } from "../../course/run-name";
import { parseToken, tokenOf } from "../../course/token";
import { findSituation, findStepList } from "../../engine/trace/edit";
import { checkEdits } from "../../extra-runs/audits/stories/library";
import { whyTokenIsUnrepeatable } from "../older-token";
import { failuresFolder, folderKeyOf, loadSavedFailure, SAVED_TOKENS_SUFFIX } from "../saved-failure";

/** Each lab part keeps this many counterexamples, and as many other runs. */
const RUNS_MAX = 8;
const TOKEN_LENGTH_MAX = 100_000;

/** The file has a token on each line, the newest first. */
export function savedRunsFileOf(impl: string): string {
  return join(failuresFolder(), `${folderKeyOf(impl)}${SAVED_TOKENS_SUFFIX}`);
}

/** Version 0.8 named the file after the folder's absolute path. */
function olderFileOf(impl: string): string {
  return join(failuresFolder(), `${sha256([resolve(impl)]).slice(0, 16)}${SAVED_TOKENS_SUFFIX}`);
}

export function isCounterexampleRun({ edits }: RunName): boolean {
  return findStepList(edits) !== undefined;
}

/** Returns an empty list for a damaged token. */
function parseRun(token: string): RunName[] {
  const run = parseToken(token);
  if (run === undefined || !isLab(run.lab)) return [];
  try {
    checkEdits(run.edits);
    return [run];
  } catch {
    return [];
  }
}

function readRuns(impl: string): RunName[] {
  try {
    const file = savedRunsFileOf(impl);
    return readText(existsSync(file) ? file : olderFileOf(impl))
      .split("\n")
      .flatMap(parseRun);
  } catch {
    return [];
  }
}

function writeRuns(impl: string, runs: readonly RunName[]): void {
  const groups = groupsBy(runs, (run) => `${run.lab} ${isCounterexampleRun(run)}`);
  const newest = groups.flatMap((group) => group.slice(0, RUNS_MAX));
  writeIfPossible(savedRunsFileOf(impl), newest.map(tokenOf).join("\n"));
}

function readWithout(impl: string, tokens: readonly string[]): RunName[] {
  return readRuns(impl).filter((run) => !tokens.includes(tokenOf(run)));
}

/** Remembers a failed run. Ignores write errors. */
export function saveRun(impl: string, token: string): void {
  if (token.length <= TOKEN_LENGTH_MAX) writeRuns(impl, [...parseRun(token), ...readWithout(impl, [token])]);
}

export function forgetRuns(impl: string, runs: readonly RunName[]): void {
  if (runs.length > 0) writeRuns(impl, readWithout(impl, runs.map(tokenOf)));
}

/**
 * Replaces each run that only an older release can repeat with its stored counterexample. Forgets any other such run,
 * and returns how to repeat it.
 */
export function replaceOlderRuns(impl: string): string[] {
  const older = readRuns(impl).filter((run) => whyTokenIsUnrepeatable(tokenOf(run)) !== undefined);
  forgetRuns(impl, older);
  return older.map(tokenOf).flatMap((token) => {
    const counterexample = loadSavedFailure(impl, token)?.smaller;
    if (counterexample === undefined || whyTokenIsUnrepeatable(counterexample)) return whyTokenIsUnrepeatable(token)!;
    saveRun(impl, counterexample);
    return [];
  });
}

/** Returns the saved runs of these tests. Counterexamples come first, because they are easier to read. */
export function loadSavedRuns(impl: string, tests: readonly ListedScenario[], protocol: string): RunName[] {
  // The kit's own suites set this, because their commands share submissions and must not affect each other.
  if (process.env.RAFTLAB_SKIP_KEPT_RUNS === "1") return [];
  const names = new Set(tests.map(fullName));
  // Under a narrower scope, a situation is played only on request.
  const withSituations = new Set(
    tests.filter((test) => test.beyond ?? test.abilities?.scope.faults.includes("lasting")).map(fullName),
  );
  return readRuns(impl)
    .filter(({ lab, scenario, edits }) => !findSituation(edits) || withSituations.has(`${lab}/${scenario}`))
    .filter((run) => (run.protocol ?? protocolOfLab(run.lab)) === protocol && isSelected(run, names))
    .sort((a, b) => Number(isCounterexampleRun(b)) - Number(isCounterexampleRun(a)));
}

/** A run from `explore` or the playground has no test to select, so it goes with its whole lab part. */
function isSelected({ lab, scenario }: RunName, names: ReadonlySet<string>): boolean {
  if (names.has(`${lab}/${scenario}`)) return true;
  const test = findScenario(lab, scenario);
  if (test === undefined || test.script !== undefined || everyTestOf(lab).includes(test)) return false;
  return scenariosOf(lab).every((each) => names.has(fullName(each)));
}
