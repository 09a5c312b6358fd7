/** The files that hold the grades of a class: grades.json for programs, grades.csv for a spreadsheet. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gradesCsv } from "../grade/grades-csv";
import { gradesFileSchema, isGraded, objectionIn, pointsOf, type GradesFile } from "../grade/result";
import { writeWholeFile } from "../grade/whole-file";
import { MachineFault } from "../run/fault";
import { EXIT } from "../run/outcome";
import { line, shownLine } from "../text/shown";
import { parseStored } from "../text/stored";
import { say } from "./say";
import { UsageError } from "./usage";
import { jsonFile, parsedJson } from "../text/json";

const FILE = "grades.json";

/** Whether a grading has come to its end in a folder. */
export function hasGrades(folder: string): boolean {
  return existsSync(join(folder, FILE));
}

/** What an earlier command wrote into a folder. @throws MachineFault where it isn't what that command wrote */
export function gradesFileIn(folder: string): GradesFile {
  const file = join(folder, FILE);
  if (!hasGrades(folder)) throw new UsageError(`There is no ${file}. Name the folder of an earlier grading.`);
  const read = parseStored(gradesFileSchema, parsedJson(readFileSync(file, "utf8")));
  if (read.success) return read.data;
  throw new MachineFault(
    `${file} isn't what raftlab grade wrote (${objectionIn(read.error)}). Run the command of that grading again: it writes the file anew.`,
  );
}

/** Writes grades.csv and grades.json, and says how many there are. @returns the exit code */
export function tellGrades(
  { grades, provenance, absent }: Omit<GradesFile, "format">,
  { out }: { out: string },
): number {
  writeWholeFile(join(out, "grades.csv"), gradesCsv(grades, absent));
  const json: GradesFile = { format: "raftlab/grades/1", provenance, grades, absent };
  writeWholeFile(join(out, FILE), jsonFile(json));
  const ungraded = grades.filter((each) => !isGraded(each));
  const full = grades.filter((each) => pointsOf(each).earned === pointsOf(each).points);
  const file = shownLine(join(out, "grades.csv"));
  say(
    line`${grades.length} ${grades.length === 1 ? "submission" : "submissions"} graded, ${full.length} with all points: ${file}`,
  );
  for (const { submission } of ungraded)
    say(line`${shownLine(submission)} has no grade yet. The same command tries it again.`);
  const hasFault = grades.some(({ labs }) => labs.some(({ status }) => status === "fault"));
  return hasFault ? EXIT.testerError : ungraded.length > 0 ? EXIT.unknown : EXIT.pass;
}
