/** `make demo`: grades a class of three with `raftlab grade`, and shows one failure and where to look next. */
import { rmSync } from "node:fs";
import { BUILT } from "../../../tester/base/outputs";
import { readGradesFile } from "../../../tester/grade/folder/grades-file";
import { timelineFile } from "../../../tester/grade/pages/timelines";
import { pageFolder } from "../../../tester/grade/pages/markup";
import type { Grade } from "../../../tester/grade/result";
import { kitRoot } from "../../../tester/base/kit-root";
import { builtFilePath } from "../../../tester/run/kit-identity";
import { EXIT } from "../../../tester/run/outcome";
import { writeTexts } from "../../../tester/base/platform/files";
import { run, say } from "../commands";
import { DEMO_LAB, demoClass } from "./demo-class";
import { sheetOf } from "../../../tester/grade/sheet";

const FOLDER = `${BUILT}/demo`;
const CLASS = `${FOLDER}/class`;
const GRADES = `${FOLDER}/grades`;
/** The public seeds give everybody the failure that the README shows. */
const OPTIONS = ["--out", GRADES, "--labs", DEMO_LAB, "--seeds", "1", "--salt", "none"];

function writeClass(): void {
  rmSync(FOLDER, { recursive: true, force: true });
  say(`A class of three has submitted Lab ${DEMO_LAB.toUpperCase()} (leader election):`, "");
  for (const { name, about, sources } of demoClass()) {
    writeTexts(`${CLASS}/${name}`, sources);
    say(`  ${name.padEnd(12)}${about}`);
  }
}

function gradeClass(): number {
  say("", `$ npx raftlab grade ${CLASS} \\`, `    ${OPTIONS.join(" ")}`);
  return run(process.execPath, [builtFilePath("cli.js"), "grade", CLASS, ...OPTIONS]);
}

function printPoints(grades: readonly Grade[]): void {
  say("");
  for (const grade of grades) {
    const { earned, points } = sheetOf(grade);
    say(`  ${grade.submission.padEnd(12)}${String(earned).padStart(3)} of ${points} points`);
  }
}

function printFailure({ submission, labs }: Grade): void {
  const { title, failure } = labs[0].tests.find(({ verdict }) => verdict === "fail")!;
  const { message, token } = failure!;
  say("", `The first test that "${submission}" fails is "${title}":`, "");
  // Drop the message's replay command, which refers to the student's own starter/ folder.
  say(`  ${message.replace(/^ *Replay:[^]*/m, "").trimEnd()}`, "");
  say(`Report:   ${GRADES}/report.html`);
  say(`Timeline: ${GRADES}/${pageFolder("students", submission)}/${timelineFile(token)}`);
  say(`Replay:   npx raftlab replay ${token} --impl ${CLASS}/${submission}`);
  say("", "Open the report in a browser. docs/instructors/grading.md has the next steps.");
}

export function demo(): number {
  process.chdir(kitRoot());
  writeClass();
  const code = gradeClass();
  if (code !== EXIT.pass) return code;
  const { grades } = readGradesFile(GRADES);
  printPoints(grades);
  printFailure(grades.find(({ submission }) => submission === "wrong")!);
  return code;
}
