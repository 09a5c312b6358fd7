/**
 * Implements `--grades DIR NAME`, with which an instructor runs a student's command (such as `replay`) on a graded
 * submission. It points the command at the graded files, and first reports anything that differs from the conditions of
 * the grading.
 */
import type { Command } from "commander";
import { builtSettings } from "../../../grade/settings";
import { few } from "../../../base/text/few";
import { isUsageError, UsageError } from "../../../base/usage-error";
import { line, shown } from "../../../base/text/shown";
import { MachineError } from "../../../base/fault";
import { chooseScenarios, labsIn } from "../../../course/choose-tests";
import { defaultProtocol, isLab, protocolOfLab } from "../../../course/registry";
import { parseToken } from "../../../course/token";
import { buildClassList, type ClassList } from "../../../grade/students/adjustments/class-list";
import { folderName } from "../../../grade/candidate/folder-name";
import { graderKit, findInstalled } from "../../../grade/execute/grader-kit";
import { readGradesFile, hasGrades } from "../../../grade/folder/grades-file";
import { testsOf, type Grade, type GradesFile } from "../../../grade/result";
import type { Provenance } from "../../../grade/provenance";
import { isSubstitute } from "../../../submission/substitute-file";
import { languageOfFiles } from "../../../submission/languages";
import { showName } from "../../../submission/file-name";
import { chooseRun } from "../../choose";
import { chooseScope } from "../../choose-scope";
import { readSubmittedFiles } from "../../course-numbers";
import { orItsCounterexample } from "../../older-token";
import { say, sayToStderr } from "../../say";
import type { SubmissionOptions } from "../../submission";
import { findGradedCopy, findUngradedCopy } from "./copy";
import { describeDifferences } from "./differences";
import { describeDisagreement, findCounterexample, describeRecordedResults, type TestName } from "./verdicts";

const RECORDS_MAX = 8;

const SUBSTITUTE_WARNING =
  "The graded files have the course's replica in place of the student's own. Don't give students these files, or a link made from them.";

function printMessages(messages: readonly (string | undefined)[], write = sayToStderr): void {
  for (const message of new Set(messages)) if (message !== undefined) write(line`raftlab: ${shown(message)}`);
}

/** Sets the options `impl`, `edited` and `compareWithGrade`. Call it before the command's action. @throws UsageError */
export async function useGradedRun(command: Command): Promise<void> {
  const [folder, typedName, ...more] = command.opts<SubmissionOptions>().grades!;
  if (typedName === undefined || more.length > 0)
    throw new UsageError("--grades takes two arguments: the grades folder and the submission's name.");
  if (command.registeredArguments[0].name() === "token" && command.processedArgs[0] === undefined)
    throw new UsageError("With --grades, add the token of a run, such as 2a/initial-election/7.");
  if (command.getOptionValueSource("impl") === "cli") {
    if (command.name() === "fixed") command.setOptionValue("edited", command.getOptionValue("impl"));
    else printMessages(["--grades chooses the files, so --impl is ignored."]);
  }
  // Without readable grades, carry on with an empty list: the submission's files may still be there.
  const file = tryReadGrades(folder) ?? { format: "raftlab/grades/1", grades: [] };
  const { grades, provenance } = file;
  const name = findSubmissionName(typedName, buildClassList(file));
  const grade = grades.find(({ submission }) => submission === name || folderName(submission) === name);
  const { impl, warning } =
    grade === undefined ? findUngradedCopy(folder, name, grades) : findGradedCopy(folder, grade);
  command.setOptionValue("impl", impl);
  // Choose the scope again, because the instructors' JavaScript bundle has its own copy of the course registry.
  chooseScope(command.opts<SubmissionOptions>());
  printMessages([warning]);
  if (grade === undefined) return;

  if (command.registeredArguments[0].name() === "token") {
    const token = String(command.processedArgs[0]);
    command.processedArgs[0] = orItsCounterexample(token, () => findCounterexample(grade, token));
  }
  const tests = testsNamedBy(command);
  const labs = labsIn(tests.length > 0 ? tests : grade.labs);
  printMessages(await describeChangedConditions(provenance, impl, labs));
  useDialect(command, provenance?.submissions.find((each) => each.name === grade.submission)?.dialect, labs);
  // The replay of a student's counterexample may be sent to her, so it must not name the secret run behind it.
  const isCounterexample = testsOf(grade).some(
    ({ failure }) => failure?.counterexample?.token === command.processedArgs[0],
  );
  if (!isCounterexample) printMessages(few(describeRecordedResults(grade, tests), RECORDS_MAX));
  command.setOptionValue("compareWithGrade", createGradeComparer(command, grade));
}

function tryReadGrades(folder: string): GradesFile | undefined {
  try {
    return hasGrades(folder) ? readGradesFile(folder) : undefined;
  } catch (error) {
    if (error instanceof MachineError) return undefined;
    throw error;
  }
}

/** Returns the tests that the command's argument names. The command itself reports an invalid argument. */
function testsNamedBy(command: Command): TestName[] {
  const words = [command.processedArgs[0] as string | string[]].flat();
  try {
    if (command.registeredArguments[0].name() === "token") return [parseToken(words[0]) ?? chooseRun(words[0]).run];
    return chooseScenarios(words).map(({ lab, name }) => ({ lab, scenario: name }));
  } catch (error) {
    if (isUsageError(error)) return [];
    throw error;
  }
}

/**
 * Returns warnings about how this machine's kit, settings and tools differ from those that the grading recorded, and
 * about files that hold the course's replica.
 */
async function describeChangedConditions(
  recorded: Provenance | undefined,
  impl: string,
  labs: string[],
): Promise<string[]> {
  const files = readSubmittedFiles(impl);
  const language = languageOfFiles(files);
  const kit = graderKit(language === undefined ? [] : [await findInstalled(language)]);
  return [
    ...describeDifferences(recorded, { kit, settings: builtSettings() }, labs),
    ...(files.some(({ text }) => isSubstitute(text)) ? [SUBSTITUTE_WARNING] : []),
  ];
}

/**
 * Selects the dialect (a variant of Raft assigned to the student) in which the submission was graded, by prefixing the
 * token or by setting `--protocol`. If the command names another protocol or can't take one, it only prints a warning.
 */
function useDialect(command: Command, dialect: string | undefined, labs: readonly string[]): void {
  if (dialect === undefined || !labs.every((lab) => isLab(lab) && protocolOfLab(lab) === defaultProtocol())) return;
  const token = String(command.processedArgs[0]);
  const run = parseToken(token);
  const named = run?.protocol ?? (command.getOptionValue("protocol") as string | undefined);
  if (named === undefined && run !== undefined) command.processedArgs[0] = `${dialect}:${token}`;
  else if (named === undefined && ["test", "explore"].includes(command.name()))
    command.setOptionValue("protocol", dialect);
  else if (named !== dialect)
    printMessages([
      `This submission was graded in the dialect ${dialect}. A graded run's token starts with "${dialect}:".`,
    ]);
}

/**
 * Returns the callback that a command calls with its results, and that warns if they disagree with the grade. The
 * warning goes to standard output, beside the verdict, except for `export`, whose output is data.
 */
function createGradeComparer(command: Command, grade: Grade): SubmissionOptions["compareWithGrade"] {
  const write = command.name() === "export" ? sayToStderr : say;
  return (tests) => {
    const messages = tests.map(({ runs }) => describeDisagreement(grade, runs));
    printMessages(messages, write);
  };
}

/**
 * Returns the submission of the student with this name, id or login, or `name` unchanged if there is none.
 *
 * @throws UsageError
 */
function findSubmissionName(name: string, list: ClassList): string {
  const match = list.resolveName(name);
  // An `objection` says why the name doesn't identify one student. An unknown name may still be the name of a folder.
  if ("objection" in match && match.isUnknown) return name;
  if ("objection" in match) throw new UsageError(`"${name}" ${match.objection}.`);
  const names = match.entries.map(({ submission }) => submission);
  if (names.length === 1) return names[0];
  throw new UsageError(`"${name}" has several submissions: name one of ${names.map(showName).join(", ")}.`);
}
