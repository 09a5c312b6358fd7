/** For tests: the files of a store on each protocol, and a scratch folder to write them to. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { readFiles } from "../../tester/base/read-text";
import { writeWholeFile } from "../../tester/base/whole-file";
import { listFiles } from "../../tester/build/course-sources/list-files";
import { bankOf, sourcesOf } from "./bank";

export const scratch = mkdtempSync(join(tmpdir(), "any-replica-"));
afterAll(() => rmSync(scratch, { recursive: true }));

export type Files = Readonly<Record<string, string | Buffer | undefined>>;

export function write(folder: string, files: Files): string {
  for (const [name, text] of Object.entries(files)) writeWholeFile(join(folder, name), text!);
  return folder;
}

export const folderWith = (files: Files): string => write(mkdtempSync(join(scratch, "work-")), files);

export function solutionIn(protocol: string, folder = "."): Files {
  const files = Object.entries(sourcesOf(bankOf(protocol).variants[0]));
  return Object.fromEntries(files.map(([name, text]) => [`${folder}/${name}`, text]));
}

export const STARTERS = Object.fromEntries(readFiles(kitRoot(), listFiles(kitRoot(), "starter")));

/** A Paxos whose handlers have other names than the starter's. */
export const RENAMED = Object.fromEntries(
  Object.entries(solutionIn("px")).map(([name, text]) => [name, String(text).replace(/prepare/gi, "solicit")]),
);
