/**
 * A new grades folder inherits the deadline, the roster, the adjustments and other options from the folder that
 * `--compare` names, so that only the tests can make a total differ.
 */
import { relative } from "node:path";
import { chooseScenarios } from "../../course/choose-tests";
import { noListener, warning, type Listener } from "../listener";
import { adjustmentsOf } from "../students/adjustments/adjustments-file";
import { readEarlierGrading, type EarlierGrading } from "./graded-folder";
import { partsIn, describeParts, partsOf } from "./one-assignment";
import type { TypedOptions, FolderOptions } from "./saved-options";
import { readCurrentAdjustments, withCurrentSubmissionNames } from "../students/adjustments/folder-adjustments";
import { pickChoices, optionsWithTrait } from "../options";
import { buildClassList } from "../students/adjustments/class-list";
import { loadHunt } from "../hunt/hunt-grade";

/** Returns the options to inherit from `folder`, or undefined if the command grades a different assignment. */
export function inheritOptions(
  folder: string,
  { before, memory }: EarlierGrading,
  typed: TypedOptions,
  listener: Listener,
): FolderOptions | undefined {
  if (before === undefined || memory === undefined) return undefined;
  const parts = partsIn(before);
  if (!isSameAssignment(typed, parts, before.provenance?.hunt)) {
    listener.note(`${folder} is the folder of ${describeParts(parts)}, so no deadline or adjustment is taken from it.`);
    return undefined;
  }
  const adjustments = typed.forget?.includes("adjustments")
    ? adjustmentsOf(before.grades)
    : readCurrentAdjustments({ folder, before, memory }, buildClassList(before), listener);
  // The old gradebook export may be gone, or may be the next lab's by now, so it isn't inherited. The option that names
  // its student column is inherited only if this command gives a gradebook.
  const gradebookOptions = typed.gradebook === undefined ? [] : (["gradebookStudent"] as const);
  const { roster, gradebook } = memory.choices;
  if (typed.gradebook === undefined && gradebook && !roster && !typed.roster)
    warning(listener).note(
      `In ${folder}, the gradebook helps to decide whose a submission is, and how late. To keep that, add --gradebook FILE.`,
    );
  const choices = pickChoices(memory.choices, [
    ...optionsWithTrait("rule"),
    ...optionsWithTrait("inherited"),
    ...gradebookOptions,
  ]);
  // `unnamed` lists the file options, such as --roster, whose paths the folder didn't record. Without a deadline,
  // such a roster can't change a total, so the instructor needn't name it again.
  const unnamed = choices.due === undefined ? [] : (memory.unnamed ?? []);
  return {
    folder,
    memory: {
      choices,
      sources: memory.sources,
      salt: memory.salt,
      unnamed,
      fitted: memory.fitted,
      carried: adjustments,
      carriedFrom: relative(typed.out, folder),
    },
  };
}

/**
 * If the command compares with the same folder as last time, reads that folder's adjustments again. Returns undefined
 * for any other command.
 */
export function refreshInheritedAdjustments(
  { before, memory }: EarlierGrading,
  typed: TypedOptions,
): FolderOptions | undefined {
  const { out, compare } = typed;
  if (typed.forget?.includes("adjustments")) return undefined;
  if (compare === undefined || memory?.carriedFrom !== relative(out, compare)) return undefined;
  const other = readEarlierGrading(compare, noListener);
  const adjustments = inheritOptions(compare, other, typed, noListener)?.memory.carried;
  if (adjustments === undefined || before === undefined) return undefined;
  const carried = withCurrentSubmissionNames(adjustments, other.before!.students ?? [], buildClassList(before));
  return { folder: out, memory: { ...memory, carried: new Map(carried) } };
}

function isSameAssignment(
  { labs, hunt, forget = [] }: TypedOptions,
  parts: readonly string[],
  oldHunt: string | undefined,
): boolean {
  if (hunt !== undefined) return oldHunt !== undefined && loadHunt(hunt).id === oldHunt;
  if (labs === undefined) return oldHunt === undefined && !forget.includes("labs");
  return partsOf(chooseScenarios(labs), undefined).join() === parts.join();
}
