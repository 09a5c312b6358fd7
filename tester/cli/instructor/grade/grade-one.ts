/**
 * `raftlab grade-one`: grades one submission and writes the results in a grading platform's format. It loads none of
 * the code that handles a whole class.
 */
import { formatFrom, type ChoiceTexts } from "../../../grade/options";
import { gradeOne } from "../../../grade/commands/grade-one";
import { totalInWords } from "../../../grade/sheet";
import type { Listener } from "../../../grade/listener";
import type { ResultTarget } from "../../../grade/class/result-files";
import { type ResourceOptions, rulesFrom, resourcesFrom } from "./options";
import { checkSubmission } from "../../choose";
import { printer, lineOf } from "./printer";
import { sayAside, printData } from "../../say";
import { interruptSignal } from "../../interrupt";
import { line, shownLine } from "../../../base/text/shown";
import { readFileUpTo, STANDARD_INPUT, textIn } from "../../../base/platform/text-file";
import { UsageError } from "../../../base/usage-error";

type GradeOneAsked = ChoiceTexts &
  ResourceOptions & { write?: string[]; name?: string; submitted?: string; salt?: string; saltFile?: string };

export async function gradeSubmission(submission: string, asked: GradeOneAsked): Promise<number> {
  const path = checkSubmission(submission);
  const salt = asked.salt ?? saltIn(asked.saltFile) ?? process.env.RAFTLAB_SALT;
  const targets = (asked.write ?? []).map(targetFrom);
  const options = { ...rulesFrom(asked), salt, targets, ...resourcesFrom(asked) };
  const listener: Listener = { ...printer, graded: (unit) => sayAside(lineOf(unit)) };
  const { grade, printed, exitCode } = await gradeOne(path, options, listener, interruptSignal());
  sayAside(line`${shownLine(grade.submission)}: ${shownLine(totalInWords(grade))}`);
  // Autolab reads the last line, so nothing may be printed after it.
  printed.forEach(printData);
  return exitCode;
}

/** Reads `--write`. @throws UsageError */
function targetFrom(text: string): ResultTarget {
  const [, format, file] = /^([^=]*)=(.+)$/s.exec(text) ?? [];
  if (file === undefined)
    throw new UsageError(`--write takes a format and a file, such as gradescope=results.json, not "${text}".`);
  return { format: formatFrom(format), file };
}

const SALT_FILE_BYTES_MAX = 64 * 1024;

/** Reads the salt from a file, or from standard input for `-`. @throws UsageError */
function saltIn(file: string | undefined): string | undefined {
  if (file === undefined) return undefined;
  const bytes = readFileUpTo(file === "-" ? STANDARD_INPUT : file, SALT_FILE_BYTES_MAX);
  return textIn(bytes, file).text.trim();
}
