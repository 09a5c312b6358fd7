/**
 * `raftlab grade-one`: grades one submission and writes the results in a grading platform's format. It loads none of
 * the code that handles a whole class.
 */
import { parseFormatName, type ChoiceTexts } from "../../../grade/options";
import { gradeOne } from "../../../grade/commands/grade-one";
import { readSalt, requireSalt } from "../../../grade/course-salt";
import { totalInWords } from "../../../grade/sheet";
import type { Listener } from "../../../grade/listener";
import type { ResultTarget } from "../../../grade/class/result-files";
import { type ResourceOptions, parseRules, parseResources } from "./options";
import { checkSubmission } from "../../choose";
import { printer, formatUnitResult } from "./printer";
import { sayToStderr, printData } from "../../say";
import { interruptSignal } from "../../interrupt";
import { line, shownLine } from "../../../base/text/shown";
import { STANDARD_INPUT } from "../../../base/platform/text-file";
import { UsageError } from "../../../base/usage-error";

type RawGradeOneOptions = ChoiceTexts &
  ResourceOptions & { write?: string[]; name?: string; submitted?: string; salt?: string; saltFile?: string };

export async function gradeSubmission(submission: string, rawOptions: RawGradeOneOptions): Promise<number> {
  const path = checkSubmission(submission);
  const targets = (rawOptions.write ?? []).map(parseWriteTarget);
  const options = { ...parseRules(rawOptions), targets, ...parseResources(rawOptions), salt: saltOf(rawOptions) };
  const listener: Listener = { ...printer, graded: (unit) => sayToStderr(formatUnitResult(unit)) };
  const { grade, printed, exitCode } = await gradeOne(path, options, listener, interruptSignal());
  sayToStderr(line`${shownLine(grade.submission)}: ${shownLine(totalInWords(grade))}`);
  // Autolab reads the last line, so nothing may be printed after it.
  printed.forEach(printData);
  return exitCode;
}

/** @throws UsageError if there is no salt, and the public seeds weren't requested */
function saltOf({ salt, saltFile }: RawGradeOneOptions): string | undefined {
  const file = saltFile === "-" ? STANDARD_INPUT : saltFile;
  return requireSalt(salt ?? (file === undefined ? undefined : readSalt(file)), "grade-one");
}

/** Reads `--write`. @throws UsageError */
function parseWriteTarget(text: string): ResultTarget {
  const [, format, file] = /^([^=]*)=(.+)$/s.exec(text) ?? [];
  if (file === undefined)
    throw new UsageError(`--write takes a format and a file, such as gradescope=results.json, not "${text}".`);
  return { format: parseFormatName(format), file };
}
