/** The code behind `run`, `checkHistory` and `gradeClass` of raftlab/kit. run/library.ts documents them. */
import "../../load-course";
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import {
  pickChoices,
  parseFormatName,
  optionsWithTrait,
  OptionError,
  OPTIONS,
  within,
  type Rules,
} from "../../grade/options";
import { gradeClass as gradeFolder } from "../../grade/commands/grade-class";
import type { GradeOptions } from "../../grade/class/resolve-options";
import { hasTotal } from "../../grade/result";
import { noListener } from "../../grade/listener";
import { sheetOf } from "../../grade/sheet";
import { chooseJobs, JOBS_MAX } from "../../run/jobs";
import type { ClassOptions, Library, SubmissionGrade } from "../../run/library";
import { chooseConfinement, SANDBOX_KINDS } from "../../run/sandbox/choose-confinement";
import {
  FLAG,
  checkDefinition,
  COUNT,
  FUNCTION,
  listField,
  optional,
  TEXT,
  type FieldRule,
} from "../../course/definition";
import { parseTimeZone } from "../instructor/grade/options";
import { checkHistoryQuietly } from "../student/check-history";
import { runQueued } from "./one-run";

const CLASS_OPTIONS: Readonly<Record<Exclude<keyof ClassOptions, keyof Rules>, FieldRule>> = {
  out: TEXT,
  ...Object.fromEntries(optionsWithTrait("rule").map((name) => [name, optional(OPTIONS[name].field!)])),
  salt: optional(TEXT),
  roster: optional(TEXT),
  onTime: optional(FLAG),
  formats: optional(listField("strings", TEXT.fits)),
  jobs: optional(within(1, JOBS_MAX)),
  sandbox: optional({
    wanted: '"strict", "process", "none" or "auto"',
    fits: (kind) => SANDBOX_KINDS.includes(kind),
  }),
  timeoutSeconds: optional(within(1, 999_999)),
  onMessage: optional(FUNCTION),
  signal: optional({ wanted: "an AbortSignal", fits: (signal) => "addEventListener" in Object(signal) }),
};

/** Converts the library's options. Omitted options stay absent, so that they don't override saved ones. */
function gradeOptions(options: ClassOptions): GradeOptions {
  const { out, salt, due, formats, onTime } = options;
  const { jobs = chooseJobs(undefined), sandbox = "auto", timeoutSeconds = 900 } = options;
  const format = formats?.map(parseFormatName);
  const deadline = typeof due === "object" ? due.toISOString() : due;
  const timeZone = options.timeZone === undefined ? undefined : parseTimeZone(options.timeZone);
  const choices = pickChoices({ ...options, due: deadline, timeZone, format });
  const resources = { jobs, timeoutMs: timeoutSeconds * 1_000, confined: chooseConfinement(sandbox), env: process.env };
  return { ...choices, ...resources, out, salt, onTime };
}

async function gradeClass(submissions: string, options: ClassOptions): Promise<SubmissionGrade[]> {
  checkDefinition("the options of gradeClass", options, CLASS_OPTIONS);
  const { onMessage, signal } = options;
  const report = (sentence: string): void => onMessage?.(shownLine(sentence));
  const listener = { ...noListener, result: report, note: report };
  const { graded } = await gradeFolder(submissions, gradeOptions(options), listener, signal);
  if (graded === undefined)
    throw new UsageError(`Grading stopped before it finished. Grade into ${options.out} again to continue.`);
  return graded.grades.map((grade) => {
    const { earned, points } = sheetOf(grade);
    return { submission: grade.submission, earned: hasTotal(grade) ? earned : undefined, points, labs: grade.labs };
  });
}

/** Rethrows an error with the library's option names in place of command-line flags. */
function rethrowWithOwnNames(error: unknown): never {
  throw error instanceof OptionError ? new UsageError(`In gradeClass, ${error.sentence((option) => option)}`) : error;
}

export const library: Library = {
  run: runQueued,
  checkHistory(history, options = {}) {
    checkDefinition("the options of checkHistory", options, { model: optional(TEXT), budget: optional(COUNT) });
    return checkHistoryQuietly(history, options.model ?? "auto", options.budget);
  },
  gradeClass: (submissions, options) => gradeClass(submissions, options).catch(rethrowWithOwnNames),
};
