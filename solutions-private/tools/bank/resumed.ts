/** Long work on one program after the other that can be interrupted: a file keeps what is done. */
import { writeFileSync } from "node:fs";
import pLimit from "p-limit";
import { interruptSignal } from "../../../tester/cli/interrupt";
import { progressOn } from "../../../tester/report/terminal/progress";
import { kitIdentity } from "../../../tester/run/kit-identity";
import { EXIT } from "../../../tester/run/outcome";
import { jsonFile } from "../../../tester/base/text/json";
import { Checkpoint } from "../../../tester/base/checkpoint";

/**
 * Works on each thing whose result the file doesn't have, and writes each result down at once. Ctrl-C ends it, and the same
 * call goes on from there as long as the kit is the same.
 * @param work gives up and resolves to `undefined` when the signal comes
 * @param atOnce how many are worked on at the same time
 * @returns the results so far, in the order of `names`
 */
async function resumed<Result>(
  file: string,
  names: readonly string[],
  work: (name: string, signal: AbortSignal) => Promise<Result | undefined>,
  atOnce = 1,
): Promise<Result[]> {
  const signal = interruptSignal();
  const checkpoint = new Checkpoint<{ results: Record<string, Result> }>(file, kitIdentity().hash);
  const kept = checkpoint.read() ?? { results: {} };
  const progress = progressOn(process.stderr, "programs");
  const limit = pLimit(atOnce);
  const one = async (name: string): Promise<void> => {
    if (signal.aborted || name in kept.results) return;
    const result = await work(name, signal);
    if (result === undefined || signal.aborted) return;
    kept.results[name] = result;
    checkpoint.write(kept);
    progress.update(Object.keys(kept.results).length, names.length);
  };
  await Promise.all(names.map((name) => limit(() => one(name))));
  progress.clear();
  const results = names.flatMap((name) => (name in kept.results ? [kept.results[name]] : []));
  if (signal.aborted)
    process.stderr.write(`Stopped after ${results.length} of ${names.length} programs. The same command goes on.\n`);
  return results;
}

/** Work on many programs that ends in one report. */
interface Study<Program, Result> {
  /** Of the report. */
  file: string;
  /** The numbers that results depend on, besides the kit. */
  settings: readonly number[];
  programs: readonly Program[];
  work: (program: Program, number: number) => Promise<Result>;
  atOnce?: number;
}

/** As {@link resumed}, and writes a report once all results are there. @returns `undefined` if it was interrupted */
export async function reported<Program extends { name: string }, Result, Report>(
  { file, settings, programs, work, atOnce }: Study<Program, Result>,
  sumUp: (results: Result[]) => Report,
): Promise<(Report & { kit: string }) | undefined> {
  const kit = kitIdentity().hash.slice(0, 12);
  const names = programs.map(({ name }) => name);
  const byName = (name: string): Promise<Result> => work(programs[names.indexOf(name)], names.indexOf(name));
  const results = await resumed(`${file}.${settings.join("-")}.part`, names, byName, atOnce);
  if (results.length < names.length) {
    process.exitCode = EXIT.unknown;
    return undefined;
  }
  const report = { kit, ...sumUp(results) };
  writeFileSync(file, jsonFile(report));
  return report;
}
