/**
 * Remembers the runs that failed last time, so that the next command can run them first. Nothing else depends on this
 * cache.
 */
import { join, resolve } from "node:path";
import { without } from "../../base/lists";
import { BUILT } from "../../base/outputs";
import { projectRoot } from "../../base/kit-root";
import { readJson } from "../../base/read-text";
import { sha256 } from "../../base/platform/sha256";
import { writeIfPossible } from "../../base/whole-file";
import { bySimplicity } from "../../run/order/simplicity";
import type { EarlyRun } from "../../run/order/early-runs";
import type { ScenarioResult } from "../../run/result";

function fileOf(impl: string): string {
  return join(projectRoot(), BUILT, "cache", "failed", `${sha256([resolve(impl)]).slice(0, 16)}.json`);
}

function isRun(value: Partial<EarlyRun> | null): boolean {
  return typeof value?.lab === "string" && typeof value.name === "string" && typeof value.seed === "number";
}

/** Returns the failed runs in the order that the student sees them, or none if the file is damaged. */
export function loadLastFailures(impl: string): EarlyRun[] {
  try {
    return (readJson(fileOf(impl)) as EarlyRun[]).filter(isRun);
  } catch {
    return [];
  }
}

/**
 * Saves the failures among `results`, and retains older ones that weren't rerun. Ignores write errors.
 *
 * @param first the failure that the student saw. The failures of its lab part go in front, simplest first, and it wins
 *   a tie.
 */
export function saveLastFailures(impl: string, results: readonly ScenarioResult[], first?: ScenarioResult): void {
  const before = loadLastFailures(impl);
  // An older failure is dropped if its test has a new failure, or if its seed has run again, including its audits
  // (extra runs that add faults).
  const isStillUnresolved = ({ lab, name, seed }: EarlyRun): boolean =>
    !results.some((each) => {
      const isDecided =
        each.verdict === "fail" || (each.lacks !== "audits" && each.runs.some((run) => run.seed === seed));
      return each.lab === lab && each.scenario === name && isDecided;
    });
  const isFirst = ({ scenario }: ScenarioResult): number => Number(scenario === first?.scenario);
  const failures = results.filter(({ verdict }) => verdict === "fail");
  const inFirstLab = failures.filter(({ lab }) => lab === first?.lab);
  inFirstLab.sort((a, b) => bySimplicity(a.shown!, b.shown!) || isFirst(b) - isFirst(a));
  const failed = [...inFirstLab, ...without(failures, inFirstLab)];
  const runs = failed.map(({ lab, scenario, shown }) => ({ lab, name: scenario, seed: shown!.seed }));
  const text = JSON.stringify([...runs, ...before.filter(isStillUnresolved)]);
  if (text !== JSON.stringify(before)) writeIfPossible(fileOf(impl), text);
}
