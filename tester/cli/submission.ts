/** Locates the submission for a command: any input that `raftlab grade` accepts, or an already graded submission. */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { join, relative } from "node:path";
import { BUILT } from "../base/outputs";
import { kitRoot, projectRoot } from "../base/kit-root";
import { line, shown } from "../base/text/shown";
import { UsageError } from "../base/usage-error";
import { collectSubmission, hashOf } from "../grade/candidate/submission";
import { stageFiles } from "../grade/candidate/stage";
import { DEFAULT_IMPL } from "../report/run-commands";
import { fitToWidth, terminalWidthOf } from "../report/terminal/wrap";
import { defaultProtocol } from "../course/registry";
import { serviceFiles } from "../course/roles";
import type { RunOutcome } from "../run/outcome";
import type { SuiteResult } from "../run/result";
import { languageOfFiles, loadLanguages } from "../submission/languages";
import { Sources } from "../submission/sources";
import { sayToStderr } from "./say";

/** The options that name a submission: `--impl PATH`, or `--grades DIR NAME`. */
export interface SubmissionOptions {
  impl: string;
  /** If this is given, `useGradedRun` has set `impl` to the graded copy. */
  grades?: string[];
  /** Set with `grades` for `fixed`: the path in `--impl`, which has the student's new files. */
  edited?: string;
  /** Set with `grades`. A command passes it each test's runs, and it reports those that disagree with the grade. */
  compareWithGrade?(tests: readonly { runs: readonly RunOutcome[] }[]): void;
}

/** Returns a folder with the submission's files, ready to run. @throws UsageError */
export function submissionFolder({ impl, grades }: SubmissionOptions, protocol?: string): string {
  return grades === undefined ? resolveSubmission(impl, protocol) : impl;
}

/** Returns the default starter folder. If a course's starter/ is missing or incomplete, the kit's is used. */
function defaultStarter(): string {
  const kitStarter = join(kitRoot(), DEFAULT_IMPL);
  if (projectRoot() === kitRoot() || !existsSync(kitStarter)) return DEFAULT_IMPL;
  const files = readdirSync(kitStarter).filter((name) => name.endsWith(".ts"));
  const isWhole = (folder: string) => files.every((name) => existsSync(join(folder, name)));
  const found = [DEFAULT_IMPL, join(projectRoot(), DEFAULT_IMPL)].find(isWhole) ?? kitStarter;
  return relative(process.cwd(), found).replaceAll("\\", "/") || ".";
}

/**
 * Returns `impl` if the user chose a folder. Otherwise returns the protocol's starter, which may be a subfolder of
 * starter/.
 */
export function starterFor(impl: string, protocol: string): string {
  if (impl !== DEFAULT_IMPL) return impl;
  const starter = defaultStarter();
  return existsSync(`${starter}/${protocol}`) ? `${starter}/${protocol}` : starter;
}

/**
 * Returns a runnable folder for `impl`, which may be a folder, a copy of the handout, a zip, or a folder that holds
 * only a zip. A zip is unpacked into the kit's build folder under its hash, so that printed commands can refer to it.
 *
 * @throws UsageError
 */
export function resolveSubmission(impl: string, protocol = defaultProtocol()): string {
  const starter = starterFor(impl, protocol);
  if (starter !== impl) return starter;
  checkExists(impl);
  // Follow a symlink that the user typed, as submit-check does.
  const real = realpathSync(impl);
  // In another language, the path may name just one package. Use the folder of the whole submission then.
  const enclosingFolder = loadLanguages()
    .flatMap((language) => language.folderAround(real) ?? [])
    .at(0);
  if (enclosingFolder !== undefined) return relative(process.cwd(), enclosingFolder) || ".";
  const { files, notes, routineNote, folder, problem } = collectSubmission(real, protocol);
  const language = languageOfFiles(files);
  if (language !== undefined) warnOnce(notes.filter((note) => note !== routineNote));
  // Ignore `problem` if the files are already in a folder. The compiler will find the same problem and report it.
  if (folder !== undefined) return folder === real ? impl : join(impl, relative(real, folder));
  if (problem === undefined) return unpackToFolder(files);
  throw new UsageError(`${impl} is not a submission. ${problem}`);
}

export function checkExists(impl: string): void {
  if (!existsSync(impl)) throw new UsageError(`The folder ${impl} doesn't exist. Check the path in --impl or IMPL=.`);
}

const warned = new Set<string>();

/** Prints each note only once. The submission is looked up once per lab part, so its notes would otherwise repeat. */
function warnOnce(notes: readonly string[]): void {
  for (const note of notes) {
    if (!warned.has(note))
      sayToStderr(fitToWidth(line`tester: ${shown(note)}`, terminalWidthOf(process.stderr, process.env)));
    warned.add(note);
  }
}

export function unpackToFolder(files: ReturnType<typeof collectSubmission>["files"]): string {
  const folder = join(projectRoot(), BUILT, "submissions", hashOf(files).slice(0, 16));
  stageFiles(files, folder);
  return relative(process.cwd(), folder);
}

/**
 * Sets `submissionHash` to the hash of all files that the grader accepts, so that it matches grades and `submit-check`.
 */
export function withSubmissionHash<T extends SuiteResult>(suite: T): T {
  if (suite.submissionHash === undefined) return suite;
  return { ...suite, submissionHash: hashOf(new Sources(suite.impl, undefined, serviceFiles()).files) };
}
