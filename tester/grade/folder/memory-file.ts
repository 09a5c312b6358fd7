/**
 * Reads and writes grading.json, the "memory" in which a grades folder saves its options for the next command. It never
 * contains the salt, the secret behind the hidden seeds.
 *
 * A class is graded several times, and a forgotten option such as the roster would change every grade. The saved
 * options override the settings, because the settings move on with the course while a folder stays with its lab.
 *
 * The file has one machine's paths, so it is separate from grades.json, which is the same everywhere. It names the
 * roster instead of copying it, so that a new extension counts. It has the time zone, which rosters often lack.
 */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import * as z from "zod";
import { formatJsonFile, tryParseJson } from "../../base/text/json";
import { MachineError } from "../../base/fault";
import { UsageError } from "../../base/usage-error";
import { withFile } from "../../base/machine-error";
import { adjustmentSchema, describeZodError } from "../result";
import {
  CHOICES,
  choicesToTexts,
  parseChoices,
  flagNameOf,
  type Choices,
  type ChoiceName,
  optionsWithTrait,
  SOURCES,
  type SourcedChoices,
} from "../options";
import type { Adjustment } from "../../score/corrections";
import { completeMemoryFile } from "./upgrade/required-fields";
import { historySchema, type History } from "../changes/history";
import type { Caution } from "../listener";
import type { Assignment } from "../platforms/platform";

export const MEMORY_FILE = "grading.json";
const FORMAT = "raftlab/grading/2";

/** The placeholder fingerprint for grades that have hidden seeds but don't record their salt. */
export const UNKNOWN_SALT = "unknown";

/** The options that a folder was last graded with. */
export interface RememberedOptions extends SourcedChoices {
  /** The salt's fingerprint, or {@link UNKNOWN_SALT}; absent if no seed was hidden. */
  salt?: string | undefined;
  /** File options, such as --roster, whose paths are unknown because the folder didn't record them. */
  unnamed?: readonly ChoiceName[];
  /** The lab parts that the assignment began with. Absent if they weren't recorded. */
  firstParts?: readonly string[] | undefined;
  /** The adjustments that `--compare` or `merge` took from other folders, by submission. */
  carried?: ReadonlyMap<string, readonly Adjustment[]> | undefined;
  /** The path from this folder to the one whose adjustments `--compare` took. */
  carriedFrom?: string | undefined;
  /**
   * For each name or login that an adjustment has used, the keys of the students whom it last matched. This
   * distinguishes a typo from a student who has left.
   */
  fitted?: ReadonlyMap<string, readonly string[]> | undefined;
  /**
   * The last gradebook export with its cells filled in, as CSV. A command that only applies adjustments fills it in
   * again.
   */
  exported?: string | undefined;
  /** The last grading's warnings about the class, for the report. */
  cautions?: readonly Caution[] | undefined;
  /** The notes about the inputs that the last commands printed. */
  remarks?: readonly string[] | undefined;
  history?: History | undefined;
  /** What the last download said about the assignment. */
  assignment?: Assignment | undefined;
}

/** JSON has no maps, so the file has their entries. */
const mapOf = <T>(value: z.ZodType<T>) => z.array(z.tuple([z.string(), value])).transform((all) => new Map(all));

const fileSchema = z.object({
  format: z.enum(["raftlab/grading/1", FORMAT]),
  /** Paths are absolute. */
  choices: z.looseObject({}),
  sources: z.record(z.string(), z.enum(SOURCES)),
  /**
   * The same paths relative to the folder, with forward slashes. They stay valid if the folder moves with the files.
   */
  nearby: z.record(z.string(), z.string()),
  salt: z.string().optional(),
  unnamed: z.array(z.enum(CHOICES)).default([]),
  firstParts: z.array(z.string()).optional(),
  carried: mapOf(z.array(adjustmentSchema)).optional(),
  carriedFrom: z.string().optional(),
  fitted: mapOf(z.array(z.string())).optional(),
  exported: z.string().optional(),
  cautions: z.array(z.array(z.string())).optional(),
  remarks: z.array(z.string()).optional(),
  history: historySchema.optional(),
  assignment: z
    .looseObject({
      url: z.string().optional(),
      title: z.string().optional(),
      dueMs: z.number().optional(),
      maximum: z.number().optional(),
    })
    .optional(),
});

/**
 * Returns the file's text. Paths in `choices` are relative to the working directory.
 *
 * @param folder must exist
 */
export function formatMemoryFile(memory: RememberedOptions, folder: string): string {
  const { choices, carried, fitted, cautions, ...others } = memory;
  const texts = choicesToTexts(choices);
  const nearby: Record<string, string> = {};
  for (const name of optionsWithTrait("file")) {
    if (choices[name] === undefined) continue;
    texts[name] = resolve(choices[name]);
    nearby[name] = relative(realpathSync(folder), texts[name]).split(sep).join("/");
  }
  return formatJsonFile({
    format: FORMAT,
    choices: texts,
    nearby,
    ...others,
    carried: carried?.size ? [...carried] : undefined,
    fitted: fitted?.size ? [...fitted] : undefined,
    cautions: cautions?.length ? cautions : undefined,
  });
}

/** Someone may have edited the file, so each value is validated like a command-line option. @throws UsageError */
function parseStoredChoices(texts: Record<string, unknown>, file: string, dropped: readonly string[]): Choices {
  const choices: Choices = {};
  for (const name of CHOICES) {
    try {
      Object.assign(choices, parseChoices({ [name]: texts[name] }));
    } catch (cause) {
      if (dropped.includes(name)) continue;
      const option = flagNameOf(name);
      const advice = `pass --${option} again, or add --forget ${option}`;
      throw new UsageError(`${file} has an invalid value for "${name}": ${advice}.`, { cause });
    }
  }
  return choices;
}

/**
 * Returns a folder's remembered options, or undefined if it has no grading.json.
 *
 * @param dropped the options that the command sets or forgets; invalid stored values are tolerated for these
 * @throws MachineError if the file is damaged, and UsageError if the stored value of any other option is invalid
 */
export function readMemoryFile(folder: string, dropped: readonly string[] = []): RememberedOptions | undefined {
  const file = join(folder, MEMORY_FILE);
  if (!existsSync(file)) return undefined;
  const read = fileSchema.safeParse(completeMemoryFile(tryParseJson(withFile(file, () => readFileSync(file, "utf8")))));
  if (!read.success)
    throw new MachineError(
      `${file} is damaged (${describeZodError(read.error)}). Remove it, and run the command again with all its options.`,
    );
  const { format: _, nearby, ...stored } = read.data;
  const choices = parseStoredChoices(stored.choices, file, dropped);
  for (const name of optionsWithTrait("file")) {
    if (choices[name] === undefined) continue;
    const moved = nearby[name] && resolve(realpathSync(folder), nearby[name]);
    const path = moved && existsSync(moved) ? moved : choices[name];
    const near = relative(process.cwd(), path);
    choices[name] = near.length < path.length ? near : path;
  }
  return { ...stored, choices };
}
