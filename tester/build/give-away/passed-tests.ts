/** Runs a program that is about to be published, to see which tests it passes. */
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { without } from "../../base/lists";
import { KitError, KitGap, MachineError } from "../../base/fault";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { writeWholeFile } from "../../base/whole-file";
import { fullName } from "../../course/choose-tests";
import { scenariosOf } from "../../course/registry";
import type { Program } from "../../engine/runtime/program";
import { compileIn } from "../../run/gate/compile-in-child";
import { whyUntestableInLab } from "../../run/gate/gate";
import { chooseConfinement } from "../../run/sandbox/choose-confinement";
import type { Sandbox } from "../../run/sandbox/sandbox";
import { runSuite } from "../../run/suite-in-children";
import type { PublishedProgram } from "./programs";

const JOBS_MAX = 4;

/** It skips the type check, because a solution with a type error is still a solution. */
async function compile(
  impl: string,
  { role, protocol }: PublishedProgram,
  sandbox: Sandbox,
): Promise<Program | undefined> {
  try {
    const compiled = await compileIn(sandbox, impl, role, { protocol });
    return compiled.ok ? compiled.program : undefined;
  } catch (error) {
    if (error instanceof KitGap) return undefined;
    throw error;
  }
}

/**
 * Returns the tests that it passes in the first lab part where it passes any. One seed is enough: a solution passes
 * many tests.
 *
 * @param given the lab parts and tests that it may pass
 * @param sandbox a value of `--sandbox`
 * @throws KitError if the tests can't be run
 */
export function listPassedTests(
  published: PublishedProgram,
  given: readonly string[],
  sandbox: string,
): Promise<string[]> {
  const labs = without(published.labs, given);
  if (labs.length === 0) return Promise.resolve([]);
  return inScratchFolder(async (scratch) => {
    for (const [path, bytes] of published.files) writeWholeFile(join(scratch, path), bytes);
    const impl = join(scratch, published.folder);
    const { confinement } = chooseConfinement(sandbox);
    const gated = await compile(impl, published, confinement.sandbox);
    if (gated === undefined) return [];
    const scenarios = labs
      .filter((lab) => whyUntestableInLab(gated, lab) === undefined)
      .flatMap((lab) => scenariosOf(lab))
      .filter((test) => !given.includes(fullName(test)));
    let firstLab: string | undefined;
    const suite = await runSuite({
      impl,
      gated,
      protocol: published.protocol,
      scenarios,
      seeds: { kind: "count", count: 1 },
      base: 1,
      edits: "",
      keepGoing: false,
      jobs: Math.min(availableParallelism(), JOBS_MAX),
      confinement,
      endsAfter: ({ lab, verdict }) =>
        lab !== (firstLab ??= verdict === "pass" ? lab : undefined) && firstLab !== undefined,
    });
    if (suite.fault !== undefined) throw new (suite.faultCause === "machine" ? MachineError : KitError)(suite.fault);
    const passed = suite.scenarios.filter(({ verdict }) => verdict === "pass");
    return passed.filter(({ lab }) => lab === passed[0].lab).map(({ lab, scenario }) => `${lab}/${scenario}`);
  });
}
