/**
 * Saves the compiled program behind a failed run, so that it can be compared with the code after the student edits it.
 * Also prunes the folder of failures.
 */
import { readFileSync, rmSync, statSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { getOrInsert } from "../base/get-or-insert";
import { listFolder } from "../base/disk";
import { projectRoot } from "../base/kit-root";
import { ignoreMachineErrors } from "../base/machine-error";
import { sha256 } from "../base/platform/sha256";
import { writeIfPossible } from "../base/whole-file";
import type { Program } from "../engine/runtime/program";
import { FAILURES_DIR } from "../report/run-commands";
import { fileNameOf, filePrefixOf } from "./failure-files";
import type { ScenarioResult, SuiteResult } from "../run/result";

/** A saved failure. Rerunning the program recovers all other details. */
export interface SavedFailure {
  format: "raftlab/failure/1";
  /** The token of a smaller run that fails in the same way, if one was found. */
  smaller?: string | undefined;
  program: Program;
}

/** The extension of the file that lists a submission's saved runs. */
export const SAVED_TOKENS_SUFFIX = ".kept";

export function failuresFolder(): string {
  return join(projectRoot(), FAILURES_DIR);
}

/** Tells submissions' folders apart in the names of files. The key stays the same if the project moves. */
export function folderKeyOf(impl: string): string {
  return sha256([relative(projectRoot(), resolve(impl))]).slice(0, 16);
}

/** Two folders may fail the same run for different reasons, so each has its own file. */
function fileOf(impl: string, token: string): string {
  return join(failuresFolder(), `${folderKeyOf(impl)}-${fileNameOf(token)}.json.gz`);
}

/** Versions up to 0.8 kept one file for all folders. */
function sharedFileOf(token: string): string {
  return join(failuresFolder(), `${fileNameOf(token)}.json.gz`);
}

const packedPrograms = new WeakMap<Program, Buffer>();

/**
 * Gzips a failure. The program is large, so it is gzipped separately and cached. Concatenated gzip streams are valid
 * gzip.
 */
function packFailure({ program, ...rest }: SavedFailure): Buffer {
  const tail = getOrInsert(packedPrograms, program, () => gzipSync(`${JSON.stringify(program)}}`, { level: 1 }));
  return Buffer.concat([gzipSync(`${JSON.stringify(rest).slice(0, -1)},"program":`), tail]);
}

interface FailedRun {
  verdict: ScenarioResult["verdict"];
  shown?: { token: string } | undefined;
  smaller?: { token: string } | undefined;
}

/** Saves a failure under its token, and also under the token of any smaller failing run. Write errors are ignored. */
export function saveFailure(impl: string, { verdict, shown, smaller }: FailedRun, program: Program | undefined): void {
  if (verdict !== "fail" || shown === undefined || program === undefined) return;
  const written = packFailure({ format: "raftlab/failure/1", smaller: smaller?.token, program });
  writeIfPossible(fileOf(impl, shown.token), written);
  if (smaller !== undefined) writeIfPossible(fileOf(impl, smaller.token), written);
}

/**
 * The maximum number of files to retain. It applies separately to programs, to pages plus logs, and to lists of saved
 * runs.
 */
const FILES_MAX = 100;
const PAGE = /\.(html|log)$/;

function findExcessOldest(folder: string, names: readonly string[]): string[] {
  const dated = names.map((name) => ({
    name,
    atMs: statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs ?? 0,
  }));
  return dated
    .sort((a, b) => b.atMs - a.atMs)
    .slice(FILES_MAX)
    .map(({ name }) => name);
}

/**
 * Deletes the pages and logs of seeds that now pass, including their edited runs. The files of other failures stay,
 * even if they weren't rerun, except for the oldest ones beyond `FILES_MAX`. Disk errors are ignored.
 *
 * @param failing the token of a run that still fails, even if its seed passes
 */
export function deleteFixedFailures({ impl, scenarios }: SuiteResult, folder: string, failing = ""): void {
  const passed = scenarios
    // A seed doesn't count as fixed while its audits (extra runs that add faults to it) haven't run.
    .flatMap(({ runs, lacks }) => (lacks === "audits" ? [] : runs))
    // In a token and in a file name, the edits follow the first "+". The text before it names the test and the seed.
    .filter(({ verdict, token }) => verdict === "pass" && token !== failing.split("+")[0]);
  const stems = new Set(passed.map(({ token }) => `${filePrefixOf(impl)}${fileNameOf(token)}`));
  ignoreMachineErrors(() => {
    const names = listFolder(folder);
    const pages = names.filter((name) => PAGE.test(name));
    const fixed = pages.filter((name) => stems.has(name.replace(PAGE, "").split("+")[0]));
    const programs = names.filter((name) => /\.(json\.gz|token)$/.test(name));
    const tokenLists = names.filter((name) => name.endsWith(SAVED_TOKENS_SUFFIX));
    for (const name of [...fixed, ...[pages, programs, tokenLists].flatMap((group) => findExcessOldest(folder, group))])
      rmSync(join(folder, name), { force: true });
  });
}

/** Returns a folder's saved failure, or undefined if it is missing, is damaged or has another format version. */
export function loadSavedFailure(impl: string, token: string): SavedFailure | undefined {
  return readFailure(fileOf(impl, token)) ?? readFailure(sharedFileOf(token));
}

function readFailure(file: string): SavedFailure | undefined {
  try {
    const saved = JSON.parse(gunzipSync(readFileSync(file)).toString()) as SavedFailure;
    return saved.format === "raftlab/failure/1" ? saved : undefined;
  } catch {
    return undefined;
  }
}
