/** Parses the options of the grading commands. */
import { IANAZone } from "luxon";
import { nearest, UsageError } from "../../../base/usage-error";
import {
  CHOICES,
  countFrom,
  OptionError,
  optionOf,
  withValues,
  type ChoiceName,
  type Choices,
  type ChoiceTexts,
} from "../../../grade/options";
import { withSettings, type Defaults } from "../../../grade/rules";
import { zoneNamed } from "../../../grade/time/zone";
import type { Forgettable } from "../../../grade/folder/saved-options";
import { chooseJobs } from "../../../run/jobs";
import { confinementFrom } from "../../../run/sandbox/choose-confinement";

export interface ResourceOptions {
  jobs?: string;
  timeout: string;
  sandbox: string;
  memory?: string;
}

/** Parses the resource options. @throws UsageError */
export function resourcesFrom({ jobs, timeout, sandbox, memory }: ResourceOptions) {
  const timeoutMs = secondsFrom(timeout) * 1_000;
  return { jobs: chooseJobs(jobs), timeoutMs, confined: confinementFrom(sandbox, memory), env: process.env };
}

export function secondsFrom(text: string): number {
  return countFrom(text, "timeout", "a number of seconds");
}

/** Reads `--forget`. @throws UsageError */
export function forgottenFrom(typed: readonly string[] = []): Forgettable[] {
  const known = new Map([...CHOICES, "salt" as const, "adjustments" as const].map((name) => [optionOf(name), name]));
  known.set("gradebook-match", "match");
  const names = typed.flatMap((text) => text.split(",")).map((name) => name.trim().replace(/^--/, ""));
  const strange = names.find((name) => name !== "all" && !known.has(name));
  if (strange !== undefined)
    throw new UsageError(
      `--forget: "${strange}" is not a saved option. Did you mean ${nearest(strange, [...known.keys()])}?`,
    );
  return names.includes("all") ? [...new Set(known.values())] : names.map((name) => known.get(name)!);
}

/** Returns the time zone's canonical name. @throws UsageError */
export function timeZoneFrom(text: string): string {
  if (!/^[a-z]/i.test(text) || !IANAZone.isValidZone(text))
    throw new OptionError(
      (nameOf) => `${nameOf("timeZone")} takes a name such as Europe/Berlin or UTC, not "${text}".`,
    );
  return new Intl.DateTimeFormat("en", { timeZone: text }).resolvedOptions().timeZone;
}

/** Returns the options with their values parsed. @throws UsageError */
export function valuesFrom<T extends ChoiceTexts>(asked: T): Omit<T, ChoiceName> & Choices {
  return withValues({ ...asked, timeZone: asked.timeZone === undefined ? undefined : timeZoneFrom(asked.timeZone) });
}

/**
 * Like {@link parseOptionValues}, for a command without a graded folder: the course's settings give the other rules.
 */
export function rulesFrom<T extends ChoiceTexts>(asked: T): Omit<T, ChoiceName> & Choices & Defaults {
  const options = valuesFrom(asked);
  return withSettings(options, zoneNamed(options.timeZone));
}
