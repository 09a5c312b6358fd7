/**
 * The rules of a grading: the options that decide a grade. A graded folder remembers them, `--compare` and `merge` take
 * them over, and a bundle passes them to its grader. These routes copy the whole list. A new rule needs its entries
 * here, and the type checker then asks for its text form and its option.
 */
import type { Zone } from "luxon";
import type { ChosenRules } from "../score/rules";
import type { Choices } from "./folder/choices";
import type { LateRule } from "./time/deadline";
import { deadlineFrom, instantOf } from "./time/parse-date";
import { OptionError } from "./option-error";

/** An unset rule is absent, not undefined, so that a spread never overrides a value. */
export interface Rules extends Defined<ChosenRules> {
  /** The lab parts and individual tests to grade. */
  labs?: readonly string[];
  seeds?: number | "grade";
  runAll?: boolean;
  /** The deadline stays a string until the time zone is known. Folders and bundles store it with its UTC offset. */
  due?: string;
  /** The time zone for reading the roster's times and for counting late days. */
  timeZone?: string;
  /** The late penalty, in percent per day. */
  latePenalty?: number;
  graceMinutes?: number;
}

type Defined<T> = { [K in keyof T]?: Exclude<T[K], undefined> };

/** Where each rule comes from if no option gives it. */
const SOURCES: Readonly<Record<keyof Rules, "settings" | "nowhere">> = {
  credit: "settings",
  safetyCap: "settings",
  labs: "settings",
  seeds: "nowhere",
  runAll: "nowhere",
  due: "settings",
  timeZone: "nowhere",
  latePenalty: "settings",
  graceMinutes: "settings",
};

export const RULES = Object.keys(SOURCES) as readonly (keyof Rules)[];

/** The rules that raftlab.config.ts can give. A folder keeps them when the settings move on to the next lab. */
export const RULES_IN_SETTINGS = RULES.filter((name) => SOURCES[name] === "settings");

/** @throws UsageError */
export function lateRuleFrom({ due, latePenalty = 0, graceMinutes, dateOrder }: Choices, zone?: Zone): LateRule {
  const dueMs = due === undefined ? undefined : deadlineFrom(due, { zone, dateOrder });
  if (due !== undefined && dueMs === undefined)
    throw new OptionError(
      (nameOf) => `${nameOf("due")} takes a time, such as "2026-12-07 23:59" or 2026-12-07T23:59+01:00, not "${due}".`,
    );
  if (latePenalty > 0 && dueMs === undefined)
    throw new OptionError(
      (nameOf) => `${nameOf("latePenalty")} needs ${nameOf("due")}, the deadline from which late days are counted.`,
    );
  return { dueMs, percentADay: latePenalty, graceMinutes, dateOrder, zone };
}

/** Returns the rules in a form that means the same on every machine. Without a deadline, they have no penalty. */
export function pinned<T extends Rules>(rules: T, dueMs: number | undefined, zone: Zone, timeZone: string): T {
  if (dueMs !== undefined) return { ...rules, due: instantOf(dueMs, zone), timeZone };
  const { latePenalty: _, graceMinutes: __, ...others } = rules;
  return others as T;
}
