/**
 * `raftlab grade-one`: grades one submission and writes the results in a grading platform's format. It loads none of
 * the code that handles a whole class.
 */
import { parseFormatName, type ChoiceTexts } from "../../../grade/options";
import { gradeOne } from "../../../grade/commands/grade-one";
import { totalInWords } from "../../../grade/sheet";
import type { Listener } from "../../../grade/listener";
import type { ResultTarget } from "../../../grade/class/result-files";
import { type ResourceOptions, parseRules, parseResources } from "./options";
import { checkSubmission } from "../../choose";
import { printer, formatUnitResult } from "./printer";
import { sayToStderr, printData } from "../../say";
import { interruptSignal } from "../../interrupt";
import { line, shownLine } from "../../../base/text/shown";
import { readFileUpTo, STANDARD_INPUT, decodeTextFile } from "../../../base/platform/text-file";
import { UsageError } from "../../../base/usage-error";

type RawGradeOneOptions = ChoiceTexts &
  ResourceOptions & { write?: string[]; name?: string; submitted?: string; salt?: string; saltFile?: string };

export async function gradeSubmission(submission: string, rawOptions: RawGradeOneOptions): Promise<number> {
  const path = checkSubmission(submission);
  const salt = rawOptions.salt ?? readSalt(rawOptions.saltFile) ?? process.env.RAFTLAB_SALT;
  const targets = (rawOptions.write ?? []).map(parseWriteTarget);
  const options = { ...parseRules(rawOptions), salt, targets, ...parseResources(rawOptions) };
  const listener: Listener = { ...printer, graded: (unit) => sayToStderr(formatUnitResult(unit)) };
  const { grade, printed, exitCode } = await gradeOne(path, options, listener, interruptSignal());
  sayToStderr(line`${shownLine(grade.submission)}: ${shownLine(totalInWords(grade))}`);
  // Autolab reads the last line, so nothing may be printed after it.
  printed.forEach(printData);
  return exitCode;
}

/** Reads `--write`. @throws UsageError */
function parseWriteTarget(text: string): ResultTarget {
  const [, format, file] = /^([^=]*)=(.+)$/s.exec(text) ?? [];
  if (file === undefined)
    throw new UsageError(`--write takes a format and a file, such as gradescope=results.json, not "${text}".`);
  return { format: parseFormatName(format), file };
}

const SALT_FILE_BYTES_MAX = 64 * 1024;

/** Reads the salt from a file, or from standard input for `-`. @throws UsageError */
function readSalt(file: string | undefined): string | undefined {
  if (file === undefined) return undefined;
  const bytes = readFileUpTo(file === "-" ? STANDARD_INPUT : file, SALT_FILE_BYTES_MAX);
  return decodeTextFile(bytes, file).text.trim();
}
