/** grading.json: the file in which a graded folder remembers its choices. It never holds the salt. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import * as z from "zod";
import { MachineFault } from "../../base/fault";
import { withFile } from "../../base/machine-error";
import { jsonFile, parsedJson } from "../../base/text/json";
import { UsageError } from "../../base/usage-error";
import { objectionIn } from "../result";
import { CHOICES, textsOf, textsSchema, withValues } from "./choice-texts";
import { FILE_CHOICES, optionOf, type Choices, type Memory } from "./choices";

export const MEMORY_FILE = "grading.json";
const FORMAT = "raftlab/grading/1";

const fileSchema = z.object({
  format: z.literal(FORMAT),
  /** Paths are absolute. */
  choices: z.record(z.string(), z.unknown()),
  /** The same paths from the folder, with slashes: they hold if the folder has moved together with the files. */
  nearby: z.record(z.string(), z.string()),
  fromSettings: z.array(z.string()),
  salt: z.string().optional(),
  unnamed: z.array(z.string()).optional(),
});

/** Returns the file's text. Paths in `choices` count from the working directory. @param folder must exist */
export function memoryText({ choices, fromSettings, salt, unnamed }: Memory, folder: string): string {
  const paths = FILE_CHOICES.flatMap((name): [string, string][] =>
    choices[name] === undefined ? [] : [[name, resolve(choices[name])]],
  );
  const nearby = paths.map(([name, path]): [string, string] => [
    name,
    relative(realpathSync(folder), path).split(sep).join("/"),
  ]);
  return jsonFile({
    format: FORMAT,
    choices: { ...textsOf(choices), ...Object.fromEntries(paths) },
    nearby: Object.fromEntries(nearby),
    fromSettings,
    salt,
    unnamed,
  });
}

/** Somebody may have edited the file, so each value is checked like a typed one. @throws UsageError */
function storedChoices(texts: Record<string, unknown>, file: string, dropped: readonly string[]): Choices {
  const choices: Choices = {};
  for (const name of CHOICES) {
    try {
      Object.assign(choices, withValues(textsSchema.parse({ [name]: texts[name] })));
    } catch (cause) {
      if (dropped.includes(name)) continue;
      const option = optionOf(name);
      const advice = `name --${option} once more, or add --forget ${option}`;
      throw new UsageError(`${file} has an invalid value for "${name}": ${advice}.`, { cause });
    }
  }
  return choices;
}

/**
 * Returns what a folder has recorded, or undefined if it has no record.
 * @param dropped the choices that the command names or forgets, whose stored values may be invalid
 * @throws MachineFault if the file is damaged, and UsageError if another value is invalid
 */
export function memoryIn(folder: string, dropped: readonly string[] = []): Memory | undefined {
  const file = join(folder, MEMORY_FILE);
  if (!existsSync(file)) return undefined;
  const read = fileSchema.safeParse(parsedJson(withFile(file, () => readFileSync(file, "utf8"))));
  if (!read.success)
    throw new MachineFault(
      `${file} isn't what raftlab grade wrote (${objectionIn(read.error)}): remove it, and type all options of the grading once more.`,
    );
  const { choices: texts, nearby, fromSettings, salt, unnamed = [] } = read.data;
  const choices = storedChoices(texts, file, dropped);
  const found = FILE_CHOICES.flatMap((name) => {
    const path = choices[name] && nearby[name] && resolve(realpathSync(folder), nearby[name]);
    return path && existsSync(path) ? [[name, path]] : [];
  });
  // A folder of a kit without the safety cap keeps its way to count points, until the instructor follows the settings.
  const isBeforeCap = texts.safetyCap === undefined;
  return {
    choices: { safetyCap: "none", ...choices, ...(Object.fromEntries(found) as Choices) },
    fromSettings: CHOICES.filter((name) => fromSettings.includes(name) || (isBeforeCap && name === "safetyCap")),
    salt,
    unnamed: CHOICES.filter((name) => unnamed.includes(name)),
  };
}
