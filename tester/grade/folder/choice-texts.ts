/** Converts grading options to and from the text form that users type and grading.json stores. */
import * as z from "zod";
import { UsageError } from "../../base/usage-error";
import { FORMAT_NAMES, type FormatName } from "../formats/formats";
import { VISIBILITIES } from "../formats/gradescope";
import { DATE_ORDERS } from "../time/day";
import { optionOf, type ChoiceName, type Choices } from "./choices";

const [text, texts, flag] = [z.string(), z.array(z.string()), z.boolean()];

export const textsSchema = z
  .object({
    labs: text,
    seeds: text,
    credit: text,
    safetyCap: text,
    runAll: flag,
    replica: text,
    hunt: text,
    shard: text,
    roster: text,
    match: texts,
    due: text,
    timeZone: text,
    dateOrder: text,
    latePenalty: text,
    graceMinutes: text,
    gradebook: text,
    gradebookColumn: text,
    gradebookStudent: text,
    gradebookMatch: texts,
    format: text,
    hiddenTests: text,
    timelines: text,
    showHiddenRuns: flag,
    anonymous: flag,
  } satisfies Record<ChoiceName, z.ZodType>)
  .partial();

export type ChoiceTexts = z.infer<typeof textsSchema>;

export const CHOICES: readonly ChoiceName[] = textsSchema.keyof().options;

function refuse(option: string, wanted: string, typed: string): never {
  throw new UsageError(`--${option} takes ${wanted}, not "${typed}".`);
}

function oneOf<const T extends string>(choice: ChoiceName, words: readonly T[], wanted = words.join(", ")) {
  return (typed: string): T => words.find((each) => each === typed) ?? refuse(optionOf(choice), wanted, typed);
}

/** Parses a positive integer. @throws UsageError */
export function countFrom(typed: string, option: string, wanted = "a number, such as 20"): number {
  return /^\d{1,6}$/.test(typed) && Number(typed) > 0 ? Number(typed) : refuse(option, wanted, typed);
}

/** @throws UsageError */
export function formatFrom(typed: string): FormatName {
  const found = FORMAT_NAMES.find((name) => name === typed);
  if (found !== undefined) return found;
  throw new UsageError(`There is no format "${typed}". The formats are ${FORMAT_NAMES.join(", ")}.`);
}

const READERS: { [K in ChoiceName]?: (typed: string) => Choices[K] } = {
  labs: (typed) => typed.split(","),
  seeds: (typed) => (typed === "grade" ? typed : countFrom(typed, "seeds")),
  credit: oneOf("credit", ["all", "fraction"], '"all" (every seed must pass) or "fraction"'),
  safetyCap(typed) {
    if (/^\d{1,2}$/.test(typed)) return Number(typed);
    if (typed === "scale" || typed === "none") return typed;
    return refuse("safety-cap", '"scale", points from 0 to 99, such as 80, or "none"', typed);
  },
  shard(typed) {
    const [, number, of] = (/^(\d{1,4})\/(\d{1,4})$/.exec(typed) ?? []).map(Number);
    return number >= 1 && number <= of ? { number, of } : refuse("shard", "a part of the class, such as 2/8", typed);
  },
  dateOrder: oneOf("dateOrder", DATE_ORDERS, DATE_ORDERS.join(" or ")),
  latePenalty(typed) {
    const isPercent = /^\d{1,3}(\.\d+)?$/.test(typed) && Number(typed) <= 100;
    return isPercent ? Number(typed) : refuse("late-penalty", "a percentage, such as 10", typed);
  },
  graceMinutes: (typed) =>
    /^\d{1,4}$/.test(typed) ? Number(typed) : refuse("grace-minutes", "a number of minutes, such as 15", typed),
  format: (typed) => typed.split(",").map(formatFrom),
  hiddenTests: oneOf("hiddenTests", VISIBILITIES),
  timelines: oneOf("timelines", ["first", "all", "none"]),
};

/** Returns the options with their text values parsed. @throws UsageError */
export function withValues<T extends ChoiceTexts>(options: T): Omit<T, ChoiceName> & Choices {
  const given = Object.entries(options).filter(([, typed]) => typed !== undefined);
  const read = given.map(([name, typed]) => [name, READERS[name as ChoiceName]?.(typed as string) ?? typed]);
  return Object.fromEntries(read) as Omit<T, ChoiceName> & Choices;
}

/** The inverse of {@link withValues}. */
export function textsOf(choices: Choices): ChoiceTexts {
  const textOf = (name: ChoiceName): unknown => {
    const value = choices[name];
    if (typeof value === "object" && "of" in value) return `${value.number}/${value.of}`;
    return name in READERS ? String(value) : value;
  };
  // An empty list of formats has no text form, so it is left out.
  const named = CHOICES.filter((name) => (name === "format" ? choices.format?.length : choices[name] !== undefined));
  return Object.fromEntries(named.map((name) => [name, textOf(name)]));
}

/** Returns only those options of a command that a folder can remember. */
export function choicesAmong(options: Choices, wanted: readonly ChoiceName[] = CHOICES): Choices {
  return Object.fromEntries(wanted.flatMap((name) => (options[name] === undefined ? [] : [[name, options[name]]])));
}

/** Returns each option with its value, as a user would type them. */
export function argumentsOf(choices: Choices): string[][] {
  return Object.entries(textsOf(choices)).flatMap(([name, texts]) => {
    const option = `--${optionOf(name as ChoiceName)}`;
    return [texts].flat().flatMap((each) => (typeof each === "string" ? [[option, each]] : each ? [[option]] : []));
  });
}
