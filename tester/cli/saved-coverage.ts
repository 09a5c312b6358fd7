/** Accumulates branch coverage across commands until the code changes, and writes it as lcov for editors. */
import { join, resolve } from "node:path";
import { BUILT } from "../base/outputs";
import { Checkpoint } from "../base/checkpoint";
import { projectRoot } from "../base/kit-root";
import { ignoreMachineErrors } from "../base/machine-error";
import { writeWholeFile } from "../base/whole-file";
import type { Shown } from "../base/text/shown";
import { fullName, labsIn } from "../course/choose-tests";
import { labPart, labsAbout, scenariosOf } from "../course/registry";
import { serviceFiles } from "../course/roles";
import { formatLcov } from "../report/branches/lcov";
import { mergeBranches } from "../report/branches/source-branches";
import { describeUnrunBranches } from "../report/branches/unrun";
import { kitIdentity } from "../run/kit-identity";
import { mergeCoverage, type Coverage } from "../run/coverage";
import type { SuiteResult } from "../run/result";
import { isGivenFile } from "../submission/given";
import { Sources } from "../submission/sources";
import { hashSources } from "./latest-results";

/** The coverage file, relative to the project's folder. Editors look for this file name. */
const LCOV_FILE = `${BUILT}/lcov.info`;

export function lcovText(impl: string, programs: readonly Coverage[]): string {
  return formatLcov(mergeBranches(programs), (file) => resolve(impl, file));
}

/**
 * Adds a suite's coverage to the saved coverage, and writes the lcov file. Write errors are ignored.
 *
 * @returns a note for the student, if at least one whole lab part ran and all tests passed
 */
export function saveCoverage(suite: SuiteResult, width: number, project = projectRoot()): Shown | undefined {
  const { impl, coverage = [], scenarios } = suite;
  if (coverage.length === 0) return undefined;
  // The saved coverage is discarded when this key changes: with the kit, the sources or the folder.
  const validityKey = `${kitIdentity().hash} ${hashSources(impl)} ${resolve(impl)}`;
  const checkpoint = new Checkpoint<{ programs: Coverage[] }>(join(project, BUILT, "coverage.json"), validityKey);
  const lcov = join(project, LCOV_FILE);
  const programs = ignoreMachineErrors(() => {
    const all = coverage.reduce(mergeCoverage, checkpoint.read()?.programs ?? []);
    checkpoint.write({ programs: all });
    writeWholeFile(lcov, lcovText(impl, all));
    return all;
  });
  if (programs === undefined) return undefined;
  const ran = new Set(scenarios.map(({ lab, scenario }) => `${lab}/${scenario}`));
  const lastPart = labsIn(scenarios)
    .filter((lab) => isFullyCovered(lab, ran))
    .at(-1);
  if (lastPart === undefined || scenarios.some(({ verdict }) => verdict !== "pass")) return undefined;
  return buildCoverageNote(lastPart, coverage, programs, { impl, width });
}

/** Whether `tests` includes all tests of the lab part. */
function isFullyCovered(lab: string, tests: ReadonlySet<string>): boolean {
  return scenariosOf(lab).every((test) => tests.has(fullName(test)));
}

/**
 * Returns a note on the branches of the student's code that no test has run.
 *
 * @param lastPart the last lab part whose tests all ran in this suite
 * @param suiteCoverage the coverage of this suite alone
 * @param programs the coverage accumulated since the code last changed, for each compiled program
 */
function buildCoverageNote(
  lastPart: string,
  suiteCoverage: readonly Coverage[],
  programs: readonly Coverage[],
  where: { impl: string; width: number },
): Shown | undefined {
  const { files } = new Sources(where.impl, undefined, serviceFiles());
  const lines = new Map(files.map(({ name, text }) => [name, text.split(/\r\n?|\n/)]));
  const textAt = (file: string, line: number): string => lines.get(file)?.[line - 1] ?? "";
  const testsRun = new Set(programs.flatMap((program) => program.tests));
  const parts = labsAbout(suiteCoverage.at(-1)!.protocol).filter((lab) => labPart(lab).role === labPart(lastPart).role);
  const hasTodo = (lab: string): boolean =>
    files.some(({ text }) => new RegExp(`todo\\(\\s*["'\`]${lab}\\W`).test(text));
  // A branch may belong to a later lab part that the student has written (it has no `todo` left) but not tested. The
  // note names the last such part.
  const laterParts = parts.includes(lastPart) ? parts.slice(parts.indexOf(lastPart) + 1) : [];
  const firstUnwritten = laterParts.findIndex(hasTodo);
  const writtenLaterParts = firstUnwritten < 0 ? laterParts : laterParts.slice(0, firstUnwritten);
  const untestedPart = writtenLaterParts.filter((lab) => !isFullyCovered(lab, testsRun)).at(-1);
  // Leave out the Raft file for a service's lab parts, since they don't test the underlying Raft.
  const isUnderTest = (file: string): boolean =>
    suiteCoverage.some(({ role, replicaFile, branches }) => {
      return (role === "raft" || file !== replicaFile) && branches.some((branch) => branch.file === file);
    });
  const filesUnderTest = new Set(
    files.filter(({ name, text }) => isUnderTest(name) && !isGivenFile(text)).map(({ name }) => name),
  );
  const branches = mergeBranches(programs).filter(({ file }) => filesUnderTest.has(file));
  // `parts` leaves out the elective lab parts. If the code handles changes of voters, which only electives test, some
  // of its tests haven't run.
  const hasRunAllParts =
    parts.every((lab) => isFullyCovered(lab, testsRun)) && !files.some(({ text }) => text.includes("isVoterChange"));
  return branches.length === 0
    ? undefined
    : describeUnrunBranches(branches, { ...where, textAt, untestedPart, hasRunAllParts });
}
