/** What is kept of a failed run: the program that failed, so that it can be compared with the code after an edit. */
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { writeWholeFile } from "../base/whole-file";
import type { Program } from "../engine/realm/program";
import { projectRoot } from "../base/kit-root";
import { FAILURES } from "../report/run-commands";
import { fileNameOf, filePrefixOf } from "./failure-files";
import { machineSentence } from "../base/machine-error";
import type { ScenarioResult } from "../run/result";

/** A failed run; all else about it comes from running the program once more. */
export interface KeptFailure {
  format: "raftlab/failure/1";
  /** A smaller run that fails alike, where one was found. */
  smaller?: string | undefined;
  program: Program;
}

/** The folder of failed runs: pages, logs and what is kept here. */
export function failuresFolder(): string {
  return join(projectRoot(), FAILURES);
}

function fileOf(token: string): string {
  return join(failuresFolder(), `${fileNameOf(token)}.json.gz`);
}

/** Keeps a failure under its token, and under that of a smaller run. A disk that refuses it changes no verdict. */
export function keepFailure({ verdict, shown, smaller }: ScenarioResult, program: Program | undefined): void {
  if (verdict !== "fail" || shown === undefined || program === undefined) return;
  const kept: KeptFailure = { format: "raftlab/failure/1", smaller: smaller?.token, program };
  const written = gzipSync(JSON.stringify(kept));
  try {
    for (const token of [shown.token, ...(smaller === undefined ? [] : [smaller.token])]) {
      writeWholeFile(fileOf(token), written);
    }
  } catch (error) {
    if (machineSentence(error) === undefined) throw error;
  }
}

/** Failures whose programs stay, for `raftlab fixed` after further runs of the tests. */
const KEPT_MAX = 100;

/** Deletes the pages and logs of a submission's earlier runs, and what is kept of old failures. */
export function forgetRuns(impl: string): void {
  const folder = failuresFolder();
  if (!existsSync(folder)) return;
  const prefix = filePrefixOf(impl);
  const names = readdirSync(folder);
  const pages = names.filter((name) => name.startsWith(prefix) && /\.(html|log)$/.test(name));
  const dated = names
    .filter((name) => /\.(json\.gz|token)$/.test(name))
    .map((name) => ({ name, atMs: statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs ?? 0 }));
  const old = dated.sort((a, b) => b.atMs - a.atMs).slice(KEPT_MAX);
  for (const name of [...pages, ...old.map((each) => each.name)]) rmSync(join(folder, name), { force: true });
}

/** `undefined` where no such failure is kept, or by another version. */
export function keptFailure(token: string): KeptFailure | undefined {
  const file = fileOf(token);
  if (!existsSync(file)) return undefined;
  const kept = JSON.parse(gunzipSync(readFileSync(file)).toString()) as KeptFailure;
  return kept.format === "raftlab/failure/1" ? kept : undefined;
}
