/** Parses the options of the grading commands. */
import { IANAZone } from "luxon";
import { unique } from "../../../base/lists";
import { findNearestName, UsageError } from "../../../base/usage-error";
import {
  CHOICES,
  parseCountOption,
  OptionError,
  flagNameOf,
  parseChoices,
  type ChoiceName,
  type Choices,
  type ChoiceTexts,
} from "../../../grade/options";
import { withSettings, type Defaults } from "../../../grade/rules";
import type { Forgettable } from "../../../grade/folder/saved-options";
import { chooseJobs } from "../../../run/jobs";
import { chooseConfinement } from "../../../run/sandbox/choose-confinement";

export interface ResourceOptions {
  jobs?: string;
  timeout: string;
  sandbox: string;
  memory?: string;
}

/** Parses the resource options. @throws UsageError */
export function parseResources({ jobs, timeout, sandbox, memory }: ResourceOptions) {
  const timeoutMs = parseTimeoutSeconds(timeout) * 1_000;
  return { jobs: chooseJobs(jobs), timeoutMs, confined: chooseConfinement(sandbox, memory), env: process.env };
}

export function parseTimeoutSeconds(text: string): number {
  return parseCountOption(text, "timeout", "a number of seconds");
}

/** Reads `--forget`. @throws UsageError */
export function parseForgetOption(typed: readonly string[] = []): Forgettable[] {
  const known = new Map([...CHOICES, "salt" as const, "adjustments" as const].map((name) => [flagNameOf(name), name]));
  const names = typed.flatMap((text) => text.split(",")).map((name) => name.trim().replace(/^--/, ""));
  const unknownName = names.find((name) => name !== "all" && !known.has(name));
  if (unknownName !== undefined)
    throw new UsageError(
      `--forget: "${unknownName}" is not a saved option. Did you mean ${findNearestName(unknownName, [...known.keys()])}?`,
    );
  return names.includes("all") ? unique(known.values()) : names.map((name) => known.get(name)!);
}

/** Returns the time zone's canonical name. @throws UsageError */
export function parseTimeZone(text: string): string {
  if (!/^[a-z]/i.test(text) || !IANAZone.isValidZone(text))
    throw new OptionError(
      (nameOf) => `${nameOf("timeZone")} takes a name such as Europe/Berlin or UTC, not "${text}".`,
    );
  return new Intl.DateTimeFormat("en", { timeZone: text }).resolvedOptions().timeZone;
}

/** Returns the options with their values parsed. @throws UsageError */
export function parseOptionValues<T extends ChoiceTexts>(rawOptions: T): Omit<T, ChoiceName> & Choices {
  return parseChoices({
    ...rawOptions,
    timeZone: rawOptions.timeZone === undefined ? undefined : parseTimeZone(rawOptions.timeZone),
  });
}

/**
 * Like {@link parseOptionValues}, for a command without a graded folder: the course's settings give the other rules.
 */
export function parseRules<T extends ChoiceTexts>(rawOptions: T): Omit<T, ChoiceName> & Choices & Defaults {
  return withSettings(parseOptionValues(rawOptions));
}
