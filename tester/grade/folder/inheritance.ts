/** What a new folder takes over from the one that `--compare` names, so that only the tests can change a total. */
import { UsageError } from "../../base/usage-error";
import { chooseScenarios } from "../../course/choose-tests";
import { noListener, warning, type Listener } from "../listener";
import type { GradesFile } from "../result";
import { adjustmentsOf, areSame } from "./adjustments-file";
import type { RememberedOptions } from "./memory-file";
import type { EarlierGrading } from "./graded-folder";
import { partsIn, partsInWords, partsOf } from "./one-assignment";
import { withOrigins } from "./resubmissions";
import type { MemoryAsked, FolderOptions } from "./saved-options";
import { adjustmentsFileIn, adjustmentsFrom } from "./folder-adjustments";
import { choicesIn, namesWith } from "../options";
import { classListOf } from "./class-list";
import { huntFrom } from "../hunt/hunt-grade";
import { withAdjustments } from "./absentees";

/** Returns undefined if the command grades another assignment than `folder` has. */
export function inheritedFrom(
  folder: string,
  { before, memory }: EarlierGrading,
  typed: MemoryAsked,
  listener: Listener,
): FolderOptions | undefined {
  if (before === undefined || memory === undefined) return undefined;
  const parts = partsIn(before);
  if (!asksFor(typed, parts, before.provenance?.hunt)) {
    listener.note(`${folder} is the folder of ${partsInWords(parts)}, so no deadline or adjustment is taken from it.`);
    return undefined;
  }
  if (!isTableApplied(folder, before, memory))
    warning(listener).note(
      `The table of adjustments in ${folder} may have changed since that grading. To apply it as it is now, copy it into the new folder and add --forget adjustments.`,
    );
  // The old export may be gone, or be the next lab's by now, so it isn't taken over.
  const matching = typed.gradebook === undefined ? [] : (["gradebookStudent"] as const);
  const { roster, gradebook } = memory.choices;
  if (typed.gradebook === undefined && gradebook && !roster && !typed.roster)
    warning(listener).note(
      `In ${folder}, the gradebook helps to decide whose a submission is, and how late. To keep that, add --gradebook FILE.`,
    );
  const choices = choicesIn(memory.choices, [...namesWith("rule"), ...namesWith("inherited"), ...matching]);
  // Without a deadline, a roster that an old version didn't record can't change a total.
  const unnamed = choices.due === undefined ? [] : (memory.unnamed ?? []);
  return {
    folder,
    memory: {
      choices,
      fromSettings: memory.fromSettings,
      writtenDue: memory.writtenDue,
      salt: memory.salt,
      unnamed,
      carried: adjustmentsOf(withOrigins(before)),
      shards: undefined,
    },
  };
}

/** Whether the folder's grades have the adjustments that its table has now. */
function isTableApplied(folder: string, before: GradesFile, { choices, carried }: RememberedOptions): boolean {
  try {
    const file = adjustmentsFileIn(folder, choices, noListener);
    if (file === undefined) return true;
    const rows = adjustmentsFrom(file, classListOf(before), noListener);
    if (withAdjustments(before, rows).grades.length > before.grades.length) return false;
    return before.grades.every(({ submission, adjustments }) =>
      areSame(adjustments, rows.get(submission) ?? carried?.get(submission)),
    );
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}

function asksFor(
  { labs, hunt, forget = [] }: MemoryAsked,
  parts: readonly string[],
  oldHunt: string | undefined,
): boolean {
  if (hunt !== undefined) return oldHunt !== undefined && huntFrom(hunt).id === oldHunt;
  if (labs === undefined) return oldHunt === undefined && !forget.includes("labs");
  return partsOf(chooseScenarios(labs), undefined).join() === parts.join();
}
