/** `raftlab grade` and `merge`. These commands parse options and print; tester/grade/ does the work. */
import { countFrom, type ChoiceTexts } from "../../../grade/options";
import { adjustClass } from "../../../grade/commands/adjust-class";
import { gradeClass } from "../../../grade/commands/grade-class";
import type { GradeOptions } from "../../../grade/class/resolve-options";
import { mergeFolders, type MergeOptions } from "../../../grade/commands/merge-folders";
import { withSettings } from "../../../grade/rules";
import { interruptSignal } from "../../interrupt";
import { forgottenFrom, resourcesFrom, type ResourceOptions, valuesFrom } from "./options";
import { printer } from "./printer";

type GradeAsked = ChoiceTexts &
  ResourceOptions &
  Pick<GradeOptions, "out" | "salt" | "only" | "force" | "failed" | "compare" | "queue"> & {
    forget?: string[];
    verify?: string;
  };

export async function grade(folder: string | undefined, asked: GradeAsked): Promise<number> {
  const options = {
    ...valuesFrom(asked),
    forget: forgottenFrom(asked.forget),
    verify: asked.verify === undefined ? undefined : countFrom(asked.verify, "verify"),
    env: process.env,
  };
  if (folder === undefined) return adjustClass(options, printer);
  return (await gradeClass(folder, { ...options, ...resourcesFrom(asked) }, printer, interruptSignal())).exitCode;
}

export function merge(folders: readonly string[], options: MergeOptions): number {
  return mergeFolders(folders, { ...withSettings(options), env: process.env }, printer);
}
