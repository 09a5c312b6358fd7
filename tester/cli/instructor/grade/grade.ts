/** `raftlab grade` and `merge`. These commands parse options and print; tester/grade/ does the work. */
import { parseCountOption, type ChoiceTexts } from "../../../grade/options";
import { adjustClass } from "../../../grade/commands/adjust-class";
import { gradeClass } from "../../../grade/commands/grade-class";
import type { GradeOptions } from "../../../grade/class/resolve-options";
import { mergeFolders, type MergeOptions } from "../../../grade/commands/merge-folders";
import { interruptSignal } from "../../interrupt";
import { parseForgetOption, parseResources, type ResourceOptions, parseOptionValues } from "./options";
import { printer } from "./printer";

type RawGradeOptions = ChoiceTexts &
  ResourceOptions &
  Pick<GradeOptions, "out" | "salt" | "only" | "force" | "failed" | "compare" | "queue" | "onTime"> & {
    forget?: string[];
    verify?: string;
  };

export async function grade(folder: string | undefined, rawOptions: RawGradeOptions): Promise<number> {
  const options = {
    ...parseOptionValues(rawOptions),
    forget: parseForgetOption(rawOptions.forget),
    verify: rawOptions.verify === undefined ? undefined : parseCountOption(rawOptions.verify, "verify"),
    env: process.env,
  };
  // Without submissions, the command only applies adjustments.csv to the grades that are already in `--out`.
  if (folder === undefined) return adjustClass(options, printer);
  return (await gradeClass(folder, { ...options, ...parseResources(rawOptions) }, printer, interruptSignal())).exitCode;
}

export function merge(folders: readonly string[], options: MergeOptions): number {
  return mergeFolders(folders, { ...options, env: process.env }, printer);
}
