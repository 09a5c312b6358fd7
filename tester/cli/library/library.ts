/** The code behind `run`, `checkHistory` and `gradeClass` of raftlab/kit. run/library.ts documents them. */
import "../../load-course";
import { UsageError } from "../../base/usage-error";
import { gradeClass as gradeFolder, type GradeOptions } from "../../grade/class/grade-class";
import { formatFrom, choicesAmong } from "../../grade/folder/choice-texts";
import { choicesIn } from "../../grade/folder/choices";
import { chooseJobs, JOBS_MAX } from "../../run/jobs";
import { confinementFrom, SANDBOX_KINDS } from "../../run/sandbox/choose-confinement";
import { noListener } from "../../grade/listener";
import { hasTotal } from "../../grade/result";
import {
  checkDefinition,
  COUNT,
  FUNCTION,
  listOf,
  optional,
  TEXT,
  type FieldRule,
  FLAG,
} from "../../course/definition";
import type { ClassOptions, Library, SubmissionGrade } from "../../run/library";
import { timeZoneFrom } from "../instructor/grade/options";
import { historyResults } from "../student/check-history";
import { runInTurn } from "./one-run";
import { OptionError } from "../../grade/option-error";
import { sheetOf } from "../../grade/sheet";
import { RULES, type Rules } from "../../grade/rules";

const TEXTS = optional(listOf("strings", TEXT.fits));

function within(least: number, most: number): FieldRule {
  const fits = (value: unknown) => Number.isInteger(value) && (value as number) >= least && (value as number) <= most;
  return { wanted: `a whole number from ${least} to ${most}`, fits };
}

const CLASS_OPTIONS: Readonly<Record<keyof ClassOptions | keyof Rules, FieldRule>> = {
  out: TEXT,
  labs: TEXTS,
  seeds: optional(within(1, 999_999)),
  salt: optional(TEXT),
  credit: optional({ wanted: '"all" or "fraction"', fits: (credit) => credit === "all" || credit === "fraction" }),
  safetyCap: optional({
    wanted: '"scale", 0 to 99, or "none"',
    fits: (cap) => cap === "scale" || cap === "none" || within(0, 99).fits(cap),
  }),
  roster: optional(TEXT),
  due: optional({
    wanted: "a valid Date or a string",
    fits: (due) => TEXT.fits(due) || (due instanceof Date && !isNaN(+due)),
  }),
  timeZone: optional(TEXT),
  latePenalty: optional({
    wanted: "a percentage",
    fits: (each) => typeof each === "number" && each >= 0 && each <= 100,
  }),
  graceMinutes: optional(within(0, 9_999)),
  runAll: optional(FLAG),
  formats: TEXTS,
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
  const { out, salt, roster, due, formats } = options;
  const { jobs = chooseJobs(undefined), sandbox = "auto", timeoutSeconds = 900 } = options;
  // Version 0.3 also accepted several comma-separated formats in one string.
  const format = formats?.flatMap((each) => each.split(",")).map(formatFrom);
  const deadline = typeof due === "object" ? due.toISOString() : due;
  const timeZone = options.timeZone === undefined ? undefined : timeZoneFrom(options.timeZone);
  const rules = choicesAmong(choicesIn({ ...options, due: deadline, timeZone }), RULES);
  const choices = choicesIn({ ...rules, roster, format });
  const resources = { jobs, timeoutMs: timeoutSeconds * 1_000, confined: confinementFrom(sandbox), env: process.env };
  return { ...choices, ...resources, out, salt };
}

async function gradeClass(submissions: string, options: ClassOptions): Promise<SubmissionGrade[]> {
  checkDefinition("the options of gradeClass", options, CLASS_OPTIONS);
  const { onMessage = () => undefined, signal } = options;
  const listener = { ...noListener, result: onMessage, note: onMessage };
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
  run: runInTurn,
  checkHistory(history, options = {}) {
    checkDefinition("the options of checkHistory", options, { model: optional(TEXT), budget: optional(COUNT) });
    return historyResults(history, options.model ?? "auto", options.budget);
  },
  gradeClass: (submissions, options) => gradeClass(submissions, options).catch(rethrowWithOwnNames),
};
