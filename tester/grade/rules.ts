/**
 * The rules of a grading: the options that decide a grade. A graded folder remembers them, `--compare` and `merge` take
 * them over, and a bundle passes them to its grader. These routes copy the whole list. A new rule needs its entries
 * here, and the type checker then asks for its text form and its option.
 */
import { DateTime, type Zone } from "luxon";
import type { ChosenRules } from "../score/rules";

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

/** Returns the rules in a form that means the same on every machine. Without a deadline, they have no penalty. */
export function pinned<T extends Rules>(rules: T, dueMs: number | undefined, zone: Zone, timeZone: string): T {
  if (dueMs !== undefined) return { ...rules, due: instantOf(dueMs, zone), timeZone };
  const { latePenalty: _, graceMinutes: __, ...others } = rules;
  return others as T;
}

export function instantOf(ms: number, zone: Zone | undefined): string {
  return DateTime.fromMillis(ms, zone && { zone }).toISO({ suppressMilliseconds: true })!;
}
