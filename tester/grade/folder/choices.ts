/** The options that a grades folder saves for later commands (called choices), and the rules for reusing them. */
import type { FormatName } from "../formats/formats";
import type { Visibility } from "../formats/gradescope";
import type { Grading } from "../../settings";
import type { DateOrder } from "../time/day";
import type { Adjustment } from "../../score/corrections";
import type { Rules } from "../rules";

/** Options of `raftlab grade`. An unset option is absent, not undefined, so that a spread never overrides a value. */
export interface Choices extends Rules {
  /** The path of the course's own Raft, which replaces each student's. */
  replica?: string;
  hunt?: string;
  shard?: { number: number; of: number };
  roster?: string;
  match?: readonly string[];
  dateOrder?: DateOrder;
  gradebook?: string;
  gradebookColumn?: string;
  gradebookStudent?: string;
  gradebookMatch?: readonly string[];
  format?: readonly FormatName[];
  hiddenTests?: Visibility;
  timelines?: Grading["pages"]["timelines"];
  /** Whether students see the full details of runs with hidden seeds. */
  showHiddenRuns?: boolean;
  anonymous?: boolean;
}

export type ChoiceName = keyof Choices;

/** The things that `--forget` can drop. */
export type Forgettable = ChoiceName | "salt" | "adjustments";

/** The choices that name a file. */
export const FILE_CHOICES = ["replica", "hunt", "roster", "gradebook"] as const;

/** The list options. A later command adds its values to the remembered ones. */
export const LIST_CHOICES = ["match", "gradebookMatch"] as const;

/** Forgetting an option also forgets the options that depend on it. */
const DEPENDENT: Readonly<Partial<Record<ChoiceName, readonly ChoiceName[]>>> = {
  due: ["latePenalty", "graceMinutes", "timeZone"],
  roster: ["match"],
  gradebook: ["gradebookColumn", "gradebookStudent", "gradebookMatch"],
};

/** The placeholder fingerprint for grades that have hidden seeds but don't record their salt. */
export const SOME_SALT = "unknown";

/** The options that a folder was last graded with. */
export interface RememberedOptions {
  choices: Choices;
  /** The choices that came from raftlab.config.ts. */
  fromSettings: readonly ChoiceName[];
  /** The salt's fingerprint, or {@link SOME_SALT}; absent if no seed was hidden. */
  salt?: string | undefined;
  /** File options, such as --roster, whose paths are unknown because an older version didn't save them. */
  unnamed?: readonly ChoiceName[];
  /** The lab parts that the assignment began with. Absent in a folder from an older version. */
  firstParts?: readonly string[] | undefined;
  /** The adjustments that `--compare` or `merge` took from other folders, by submission. */
  carried?: ReadonlyMap<string, readonly Adjustment[]> | undefined;
}

/** Returns a choice's command-line name, such as `late-penalty` for `latePenalty`. */
export function optionOf(choice: ChoiceName | "out"): string {
  return choice.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Drops the options whose value is undefined. */
export function choicesIn(options: { [K in ChoiceName]?: Choices[K] | undefined }): Choices {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}

export function namesIn(choices: Choices): ChoiceName[] {
  return Object.keys(choicesIn(choices)) as ChoiceName[];
}

/** Returns the remembered choices that still apply: those that the command neither sets nor forgets. */
export function reusedChoices(
  { choices, fromSettings }: RememberedOptions,
  typed: Choices,
  forgotten: readonly ChoiceName[],
): Choices {
  const replaced = namesIn(typed).filter((name) => !LIST_CHOICES.some((each) => each === name));
  const dropped = [...replaced, ...forgotten, ...forgotten.flatMap((name) => DEPENDENT[name] ?? [])];
  // The settings give each lab part its own deadline, so drop a deadline saved from them if the lab parts have changed.
  const hasOtherLabs =
    forgotten.includes("labs") || (typed.labs !== undefined && typed.labs.join() !== choices.labs?.join());
  if (hasOtherLabs) dropped.push(...fromSettings.filter((name) => name === "due" || name === "latePenalty"));
  return Object.fromEntries(Object.entries(choices).filter(([name]) => !dropped.includes(name as ChoiceName)));
}

export interface SaltGiven {
  fingerprint: string | undefined;
  /** The salt came from --salt, not from the environment. */
  isTyped: boolean;
  /** The command regrades only some submissions (--only). */
  isForSome: boolean;
}

/**
 * Returns why the command must not continue with its salt, or undefined if it may. The caller prefixes the folder's
 * name.
 */
export function saltObjection(remembered: string | undefined, given: SaltGiven): string | undefined {
  const { fingerprint, isTyped, isForSome } = given;
  if (fingerprint === remembered) return undefined;
  if (fingerprint === undefined)
    return "was graded with hidden seeds, but the salt is missing: set RAFTLAB_SALT or use --salt, or add --forget salt to grade the whole class without hidden seeds.";
  if (!isForSome && (isTyped || remembered === undefined)) return undefined;
  const source = isTyped ? "--salt" : "RAFTLAB_SALT";
  const advice = "add --forget salt to regrade the whole class with the new salt.";
  if (remembered === undefined) return `was graded without a salt, but ${source} has one: leave it out, or ${advice}`;
  return `was graded with a different salt from the one in ${source}: use the original salt, or ${advice}`;
}
