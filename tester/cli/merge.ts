/** The command that combines the shards of a class. */
import { resolve } from "node:path";
import { gatherFiles, ungradedIn } from "../grade/gathering";
import { mergeGrades, namesOf, type Merged } from "../grade/merge";
import { writeReports } from "../grade/report/reports";
import { line, shown } from "../text/shown";
import { makeOut } from "./grade";
import { gradesFileIn, hasGrades, tellGrades } from "./grades-file";
import { sayAside } from "./say";
import type { PagesAsked } from "./timelines";
import { UsageError } from "./usage";

/** Options of `raftlab merge`, as typed. */
export interface MergeOptions extends PagesAsked {
  out: string;
  allowMissing?: boolean;
}

/** `raftlab merge GRADES… --out GRADES`: what several machines graded, as one. @returns the exit code */
export function merge(folders: readonly string[], options: MergeOptions): number {
  const { out, showHiddenRuns: showHidden = false } = options;
  const { grades, provenance, absent } = merged(folders, options);
  if (folders.some((folder) => resolve(folder) === resolve(out)))
    throw new UsageError(`--out ${out} is one of the folders to merge. Name another one.`);
  makeOut(out);
  const code = tellGrades({ grades, provenance, absent }, { out });
  gatherFiles(folders, { grades, provenance }, { out, showHidden });
  writeReports(grades, out, { showHidden });
  return code;
}

/** @throws UsageError where the folders aren't one class, or not all of it */
function merged(folders: readonly string[], { allowMissing = false }: MergeOptions): Merged {
  const unfinished = folders.filter((folder) => !hasGrades(folder));
  if (unfinished.length === folders.length || (unfinished.length > 0 && !allowMissing))
    throw new UsageError(
      `There are no grades in ${unfinished.join(", ")}: type the command of that grading once more, which goes on where it was.`,
    );
  const shares = folders.filter(hasGrades).map((folder) => ({ folder, ...gradesFileIn(folder) }));
  const found = mergeGrades(shares);
  if ("conflict" in found) throw new UsageError(`${found.conflict}.`);
  const names = namesOf(found.missing);
  if (names !== "" && !allowMissing)
    throw new UsageError(
      `No grades of ${names}: merge all shards of the class, or say --allow-missing to go on without them.`,
    );
  if (names !== "") sayAside(line`Without grades: ${shown(names)}.`);
  if (found.provenance === undefined) warnOfOlder(namesOf(ungradedIn(folders, found.grades)));
  return found;
}

/** Version 0.1 merged whatever it was given, so nothing here stops the command. */
function warnOfOlder(ungraded: string): void {
  sayAside(line`These grades don't say how they were made, so a shard with another salt or kit goes unnoticed.`);
  if (ungraded !== "") sayAside(line`Without grades: ${shown(ungraded)}. A shard may be missing.`);
}
