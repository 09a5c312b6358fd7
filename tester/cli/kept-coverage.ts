/** Accumulates branch coverage across commands until the code changes, and writes it as lcov for editors. */
import { join, resolve } from "node:path";
import { BUILT } from "../base/outputs";
import { Checkpoint } from "../base/checkpoint";
import { projectRoot } from "../base/kit-root";
import { unlessRefused } from "../base/machine-error";
import { writeWholeFile } from "../base/whole-file";
import type { Shown } from "../base/text/shown";
import { fullName, labsIn } from "../course/choose-tests";
import { labPart, labsAbout, scenariosOf } from "../course/registry";
import { serviceFiles } from "../course/roles";
import { lcovOf } from "../report/branches/lcov";
import { sourceBranches } from "../report/branches/source-branches";
import { unrunText } from "../report/branches/unrun";
import { kitIdentity } from "../run/kit-identity";
import { withCoverage, type Coverage } from "../run/coverage";
import type { SuiteResult } from "../run/result";
import { isGivenFile } from "../submission/given";
import { Sources } from "../submission/sources";
import { codeIn } from "./latest-results";

/** The coverage file, relative to the project's folder. Editors look for this file name. */
const LCOV_FILE = `${BUILT}/lcov.info`;

export function lcovText(impl: string, programs: readonly Coverage[]): string {
  return lcovOf(sourceBranches(programs), (file) => resolve(impl, file));
}

/**
 * Adds a suite's coverage to the saved coverage, and writes the lcov file. Write errors are ignored.
 *
 * @returns a note for the student, if at least one whole lab part ran and all tests passed
 */
export function keepCoverage(suite: SuiteResult, width: number, project = projectRoot()): Shown | undefined {
  const { impl, coverage = [], scenarios } = suite;
  if (coverage.length === 0) return undefined;
  const owner = `${kitIdentity().hash} ${codeIn(impl)} ${resolve(impl)}`;
  const kept = new Checkpoint<{ programs: Coverage[] }>(join(project, BUILT, "coverage.json"), owner);
  const lcov = join(project, LCOV_FILE);
  const programs = unlessRefused(() => {
    const all = coverage.reduce(withCoverage, kept.read()?.programs ?? []);
    kept.write({ programs: all });
    writeWholeFile(lcov, lcovText(impl, all));
    return all;
  });
  if (programs === undefined) return undefined;
  const ran = new Set(scenarios.map(({ lab, scenario }) => `${lab}/${scenario}`));
  const last = labsIn(scenarios)
    .filter((lab) => isWithin(lab, ran))
    .at(-1);
  if (last === undefined || scenarios.some(({ verdict }) => verdict !== "pass")) return undefined;
  return noteAfter(last, coverage, programs, { impl, width });
}

/** Whether `tests` includes all tests of the lab part. */
function isWithin(lab: string, tests: ReadonlySet<string>): boolean {
  return scenariosOf(lab).every((test) => tests.has(fullName(test)));
}

function noteAfter(
  last: string,
  now: readonly Coverage[],
  programs: readonly Coverage[],
  where: { impl: string; width: number },
): Shown | undefined {
  const { files } = new Sources(where.impl, undefined, serviceFiles());
  const lines = new Map(files.map(({ name, text }) => [name, text.split(/\r\n?|\n/)]));
  const textAt = (file: string, line: number): string => lines.get(file)?.[line - 1] ?? "";
  const tests = new Set(programs.flatMap((program) => program.tests));
  const parts = labsAbout(now.at(-1)!.protocol).filter((lab) => labPart(lab).role === labPart(last).role);
  const hasGap = (lab: string): boolean =>
    files.some(({ text }) => new RegExp(`todo\\(\\s*["'\`]${lab}\\W`).test(text));
  const later = parts.includes(last) ? parts.slice(parts.indexOf(last) + 1) : [];
  const firstGap = later.findIndex(hasGap);
  const written = firstGap < 0 ? later : later.slice(0, firstGap);
  const waitsFor = written.filter((lab) => !isWithin(lab, tests)).at(-1);
  // Leave out the Raft file for a service's lab parts, since they don't test the underlying Raft.
  const isMeant = (file: string): boolean =>
    now.some(({ role, replicaFile, branches }) => {
      return (role === "raft" || file !== replicaFile) && branches.some((branch) => branch.file === file);
    });
  const meant = new Set(files.filter(({ name, text }) => isMeant(name) && !isGivenFile(text)).map(({ name }) => name));
  const branches = sourceBranches(programs).filter(({ file }) => meant.has(file));
  // `parts` has no electives, so its tests never run the code for changes of voters.
  const isWhole =
    parts.every((lab) => isWithin(lab, tests)) && !files.some(({ text }) => text.includes("isVoterChange"));
  return branches.length === 0 ? undefined : unrunText(branches, { ...where, textAt, waitsFor, isWhole });
}
