/** The command that combines the shards of a class. */
import { resolve } from "node:path";
import { adjusted } from "../../grade/folder/adjustments-file";
import { choicesIn } from "../../grade/folder/choices";
import { ClassList } from "../../grade/folder/class-list";
import { gatherSubmissions, gatherTimelines, ungradedIn } from "../../grade/folder/gather-shards";
import { graderKit } from "../../grade/execute/grader-kit";
import { mergeGrades, namesOf, type Merged } from "../../grade/merge";
import { wantedTimelines } from "../../grade/pages/timelines";
import { line, shown, shownLine } from "../../base/text/shown";
import { contextFor, formatsFrom, HIDDEN_BY_DEFAULT } from "../../grade/class/format-options";
import { adjustmentsIn, HeldFolder, makeOut, pastOf } from "../../grade/folder/graded-folder";
import { gradesFileIn, hasGrades, tellGrades } from "../../grade/folder/grades-file";
import { isFile } from "../../grade/folder/recall";
import { Publication, type Wanted } from "../../grade/class/publication";
import { sayAside } from "../say";
import type { PagesAsked } from "../../grade/class/draw-timelines";
import { UsageError } from "../../base/usage-error";

/** Options of `raftlab merge`, as typed. */
export interface MergeOptions extends PagesAsked {
  out: string;
  allowMissing?: boolean;
}

/** `raftlab merge GRADES… --out GRADES`: what several machines graded, as one. @returns the exit code */
export function merge(folders: readonly string[], options: MergeOptions): number {
  const { out, showHiddenRuns: showHidden = false } = options;
  const found = merged(folders, options);
  if (folders.some((folder) => resolve(folder) === resolve(out)))
    throw new UsageError(`--out ${out} is one of the folders to merge. Name another one.`);
  const { provenance, absent } = found;
  const grades = adjusted(found.grades, adjustmentsIn(out, classListOf(found)));
  // A timeline names the kit that drew it, which need not be this one.
  const timelines = wantedTimelines(grades, provenance?.kit ?? graderKit(), { choice: "all", showHidden });
  const wanted = { ...wantedBy(folders.find(hasGrades)!, showHidden), out, timelines };
  makeOut(out);
  const held = new HeldFolder(out);
  try {
    const publication = new Publication(
      { format: "raftlab/grades/1", provenance, grades, absent },
      wanted,
      pastOf(out),
    );
    gatherSubmissions(folders, held.copies.path, grades);
    publication.write(held.copies);
    const code = tellGrades(grades, out);
    gatherTimelines(folders, found, timelines, out);
    publication.linkTimelines();
    publication.tell();
    return code;
  } finally {
    held.release();
  }
}

function classListOf({ grades, missing, absent }: Merged): ClassList {
  const graded = grades.map(({ submission, students = [] }) => ({ submission, students }));
  return new ClassList([...graded, ...missing.map((submission) => ({ submission, students: [] }))], absent);
}

/** The whole class gets the outputs that a shard has, and its folder remembers how the shard was graded. */
function wantedBy(shard: string, showHidden: boolean): Omit<Wanted, "out" | "timelines"> {
  const memory = pastOf(shard).memory!;
  const choices = choicesIn({ ...memory.choices, shard: undefined, showHiddenRuns: undefined });
  const { gradebook } = choices;
  const isHere = gradebook !== undefined && isFile(gradebook);
  if (gradebook !== undefined && !isHere)
    sayAside(line`${shownLine(gradebook)} isn't there, so no gradebook is filled.`);
  return {
    ...choices,
    memory: { ...memory, choices },
    showHidden,
    formats: formatsFrom(choices.format),
    context: contextFor(
      { hasHidden: memory.salt !== undefined },
      { ...HIDDEN_BY_DEFAULT, ...choices, showHiddenRuns: showHidden },
      process.env,
    ),
    gradebook: isHere ? gradebook : undefined,
  };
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
