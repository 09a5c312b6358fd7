/**
 * The table of the options of `raftlab grade` that an output folder saves for later commands, called choices. Their
 * types, their flags, their text form in grading.json and the rules for reusing them all come from it. A new option
 * needs a row, and the code that uses its value.
 */
import * as z from "zod";
import { FLAG, listField, TEXT, type FieldRule } from "../course/definition";
import { DATE_ORDERS } from "./time/day";
import { FORMAT_NAMES, type FormatName } from "./formats/formats";
import { VISIBILITIES } from "./formats/gradescope";
import { UsageError } from "../base/usage-error";

type Trait =
  /**
   * It decides a grade. Every command that grades has it, `--compare` inherits it, and an autograder bundle passes it
   * on.
   */
  | "rule"
  /** It isn't a rule, but it can change a total, so `--compare` inherits it. */
  | "inherited"
  /** It is chosen for one assignment, so it doesn't pass to another one in the same folder. */
  | "assignment"
  /** It names a file. */
  | "file"
  /** It may be repeated, and a later command adds its values to the saved ones. */
  | "list";

export interface OptionRow {
  /** The placeholder for the value in the help. A flag has none. */
  argument?: string;
  help: string;
  /** Checks the option as a user types it and grading.json stores it, and returns its value. */
  text: z.ZodType;
  traits?: readonly Trait[];
  /** Forgetting that option forgets this one too. */
  needs?: string;
  /** What `gradeClass` of raftlab/kit accepts. Every rule has this. */
  field?: FieldRule;
}

const plain = z.string();
const list = z.array(z.string());
const flag = z.boolean();

/** Returns a schema that parses text, and rejects it if `parse` returns false or undefined. */
function textParser<const T>(expected: string, parse: (typed: string) => T | false | undefined) {
  return plain.transform((typed, context) => {
    const value = parse(typed);
    if (value !== false && value !== undefined) return value;
    context.addIssue(`takes ${expected}, not "${typed}".`);
    return z.NEVER;
  });
}

function oneOf<const T extends string>(words: readonly T[], expected = words.join(", ")) {
  return textParser(expected, (typed) => words.find((each) => each === typed));
}

function parseCount(typed: string): number | false {
  return /^\d{1,6}$/.test(typed) && Number(typed) > 0 && Number(typed);
}

/** Returns the rule for an option of the library API that takes a whole number from `min` to `max`. */
export function within(min: number, max: number): FieldRule {
  const fits = (value: unknown) => Number.isInteger(value) && (value as number) >= min && (value as number) <= max;
  return { wanted: `a whole number from ${min} to ${max}`, fits };
}

export const HIDDEN_TESTS_HELP =
  "when Gradescope shows the results that count, and their runs: visible, hidden, after_due_date, after_published";

const TABLE = {
  labs: {
    argument: "labs",
    help: "lab parts, separated by commas: 2a,2b (default: those that a download's title names, or else those in raftlab.config.ts)",
    text: plain.transform((typed): readonly string[] => typed.split(",")),
    traits: ["rule"],
    field: listField("strings", TEXT.fits),
  },
  seeds: {
    argument: "n",
    help: "seeds per test (default: as many as the test needs)",
    text: textParser("a number, such as 20", (typed) => (typed === "grade" ? typed : parseCount(typed))),
    traits: ["rule"],
    field: within(1, 999_999),
  },
  runAll: { help: "run a lab part even if one that it depends on failed", text: flag, traits: ["rule"], field: FLAG },
  replica: {
    argument: "file",
    help: "run the students' services on this Raft (a file or a package folder), which they never see",
    text: plain,
    traits: ["inherited", "assignment", "file"],
  },
  hunt: {
    argument: "key",
    help: "grade a bug hunt: the key.json that raftlab hunt wrote",
    text: plain,
    traits: ["assignment", "file"],
  },
  shard: {
    argument: "i/n",
    help: "split the class across n machines and grade part i; raftlab merge combines the parts",
    text: textParser("a part of the class, such as 2/8", (typed) => {
      const [, number, of] = (/^(\d{1,4})\/(\d{1,4})$/.exec(typed) ?? []).map(Number);
      return number >= 1 && number <= of && { number, of };
    }),
  },
  // Whether a roster is for one assignment depends on its columns.
  roster: {
    argument: "file",
    help: "class roster in CSV or .xlsx: your own table or a platform's export (docs/instructors/rosters.md)",
    text: plain,
    traits: ["inherited", "file"],
  },
  match: {
    argument: "submission=student",
    help: "give a submission to a student, or to nobody with SUBMISSION=; repeatable",
    text: list,
    traits: ["inherited", "assignment", "list"],
    needs: "roster",
  },
  // The deadline stays as it was written, so that a corrected time zone applies to it.
  due: {
    argument: "time",
    help: "the deadline, such as 2026-12-07T23:59+01:00; adds late days to the results",
    text: plain,
    traits: ["rule", "assignment"],
    field: {
      wanted: "a valid Date or a string",
      fits: (due) => TEXT.fits(due) || (due instanceof Date && !isNaN(+due)),
    },
  },
  timeZone: {
    argument: "name",
    help: "time zone for times without one, such as Europe/Berlin (default: raftlab.config.ts, or this machine's)",
    text: plain,
    traits: ["rule"],
    field: TEXT,
  },
  dateOrder: {
    argument: "order",
    help: "day-first or month-first, for ambiguous roster dates such as 12/9/2026",
    text: oneOf(DATE_ORDERS, DATE_ORDERS.join(" or ")),
    traits: ["inherited"],
  },
  latePenalty: {
    argument: "percent",
    help: "percentage of the earned points to deduct per late day",
    text: textParser(
      "a percentage, such as 10",
      (typed) => /^\d{1,3}(\.\d+)?$/.test(typed) && Number(typed) <= 100 && Number(typed),
    ),
    traits: ["rule", "assignment"],
    needs: "due",
    field: { wanted: "a percentage", fits: (each) => typeof each === "number" && each >= 0 && each <= 100 },
  },
  graceMinutes: {
    argument: "n",
    help: "count each submission as this many minutes earlier than it was",
    text: textParser("a number of minutes, such as 15", (typed) => /^\d{1,4}$/.test(typed) && Number(typed)),
    traits: ["rule"],
    needs: "due",
    field: within(0, 9_999),
  },
  gradebook: {
    argument: "csv",
    help: "fill in a gradebook exported from your learning platform, and write it to OUT/gradebook.csv; without --roster, it also lists the class",
    text: plain,
    traits: ["assignment", "file"],
  },
  gradebookColumn: {
    argument: "name",
    help: "the column to fill (default: the only assignment, or the columns named after the graded lab parts); it confirms a title that names other lab parts",
    text: plain,
    traits: ["assignment"],
    needs: "gradebook",
  },
  gradebookStudent: {
    argument: "column",
    help: "the column with the submissions' names, such as SIS Login ID",
    text: plain,
    needs: "gradebook",
  },
  format: {
    argument: "formats",
    help: `also write OUT/<format>, separated by commas: ${FORMAT_NAMES.join(", ")}`,
    text: plain.transform((typed) => typed.split(",").map(parseFormatName)),
  },
  hiddenTests: {
    argument: "when",
    help: `${HIDDEN_TESTS_HELP} (default: visible)`,
    text: oneOf(VISIBILITIES),
    traits: ["inherited"],
  },
  timelines: {
    argument: "which",
    help: "which failed tests get a timeline: first (one for each mistake), all or none (default: raftlab.config.ts)",
    text: oneOf(["first", "all", "none"]),
  },
  anonymous: { help: "also write OUT/anonymous: the report without names, messages or files", text: flag },
} as const satisfies Record<string, OptionRow>;

type Table = typeof TABLE;
export type ChoiceName = keyof Table;
type NameWith<T extends Trait> = {
  [K in ChoiceName]: Table[K] extends { traits: readonly (infer Own)[] } ? (T extends Own ? K : never) : never;
}[ChoiceName];

/** The options' values. An unset option is absent, not undefined, so that a spread never overrides a value. */
export type Choices = { -readonly [K in ChoiceName]?: z.output<Table[K]["text"]> };
export type ChoiceTexts = { [K in ChoiceName]?: z.input<Table[K]["text"]> | undefined };
export type Rules = Pick<Choices, NameWith<"rule">>;

export const OPTIONS: Readonly<Record<ChoiceName, OptionRow>> = TABLE;
export const CHOICES = Object.keys(TABLE) as readonly ChoiceName[];

export function optionsWithTrait<T extends Trait>(trait: T): NameWith<T>[] {
  return CHOICES.filter((name) => OPTIONS[name].traits?.includes(trait)) as NameWith<T>[];
}

/** Returns the options among `names` that have a value. */
export function pickChoices(options: { [K in ChoiceName]?: Choices[K] | undefined }, names = CHOICES): Choices {
  return Object.fromEntries(names.flatMap((name) => (options[name] === undefined ? [] : [[name, options[name]]])));
}

/**
 * Where an option's value comes from. A graded folder keeps the values of a command, and `first settings`, which the
 * settings gave to its first grading. Each grading asks the others again, except that a title is read only once.
 */
export const SOURCES = ["command", "download", "first settings", "settings", "machine"] as const;
export type Source = (typeof SOURCES)[number];

export interface SourcedChoices {
  choices: Choices;
  /** It omits the choices that come from a command. */
  sources: Partial<Record<ChoiceName, Source>>;
}

export function choicesFrom({ choices, sources }: SourcedChoices, source: Source): Choices {
  return pickChoices(
    choices,
    CHOICES.filter((name) => (sources[name] ?? "command") === source),
  );
}

/** Returns an option's command-line name, such as `late-penalty` for `latePenalty`. */
export function flagNameOf(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** @throws UsageError */
function parseText<T>(name: string, text: z.ZodType<T>, typed: unknown): T {
  const read = text.safeParse(typed);
  if (read.success) return read.data;
  throw new UsageError(`--${flagNameOf(name)} ${read.error.issues[0].message}`);
}

/** Parses a positive integer. @throws UsageError */
export function parseCountOption(typed: string, option: string, expected = "a number, such as 20"): number {
  return parseText(option, textParser(expected, parseCount), typed);
}

/** @throws UsageError */
export function parseFormatName(typed: string): FormatName {
  const found = FORMAT_NAMES.find((name) => name === typed);
  if (found !== undefined) return found;
  throw new UsageError(`There is no format "${typed}". The formats are ${FORMAT_NAMES.join(", ")}.`);
}

/** Returns a command's options with the values of its choices parsed. @throws UsageError */
export function parseChoices<T extends ChoiceTexts>(options: T): Omit<T, ChoiceName> & Choices {
  const given = Object.entries(options).filter(([, typed]) => typed !== undefined);
  const read = given.map(([name, typed]) => [
    name,
    name in TABLE ? parseText(name, OPTIONS[name as ChoiceName].text, typed) : typed,
  ]);
  return Object.fromEntries(read) as Omit<T, ChoiceName> & Choices;
}

/** The inverse of {@link parseChoices}. An empty list of formats has no text form, so it is left out. */
export function choicesToTexts({ shard, format, ...choices }: Choices): ChoiceTexts {
  const values = { ...choices, shard: shard && `${shard.number}/${shard.of}`, format: format?.join() || undefined };
  const texts = CHOICES.filter((name) => values[name] !== undefined).map((name) => [
    name,
    OPTIONS[name].text instanceof z.ZodPipe ? String(values[name]) : values[name],
  ]);
  return Object.fromEntries(texts) as ChoiceTexts;
}

/** Returns each option with its value, as a user would type them. */
export function argumentsOf(choices: Choices): string[][] {
  return Object.entries(choicesToTexts(choices)).flatMap(([name, texts]) => {
    const option = `--${flagNameOf(name)}`;
    return [texts].flat().flatMap((each) => (typeof each === "string" ? [[option, each]] : each ? [[option]] : []));
  });
}

/** The message names command-line flags, such as `--late-penalty`. The library calls `sentence` with its own names. */
export class OptionError extends UsageError {
  constructor(readonly sentence: (nameOf: (option: ChoiceName | "out") => string) => string) {
    super(sentence((option) => `--${flagNameOf(option)}`));
  }
}
