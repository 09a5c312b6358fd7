/** What a new folder takes over from the one that `--compare` names, so that only the tests can change a total. */
import { line, shownLine } from "../../base/text/shown";
import { chooseScenarios } from "../../course/choose-tests";
import { assignmentFrom } from "../hunt/assignment";
import type { Listener } from "../listener";
import { adjustmentsOf } from "./adjustments-file";
import { choicesAmong } from "./choice-texts";
import type { Choice } from "./choices";
import type { Past } from "./graded-folder";
import { partsIn, partsInWords, partsOf } from "./one-assignment";
import type { MemoryAsked, Saved } from "./recall";

const INHERITED: readonly Choice[] = ["labs", "roster", "match", "due", "latePenalty", "timeZone", "dateOrder"];

/** Returns undefined if the command grades another assignment than `folder` has. */
export function inheritedFrom(
  folder: string,
  { before, memory }: Past,
  typed: MemoryAsked,
  listener: Listener,
): Saved | undefined {
  if (before === undefined || memory === undefined) return undefined;
  const parts = partsIn(before);
  if (!asksFor(typed, parts, before.provenance?.hunt)) {
    listener.note(
      line`${shownLine(folder)} is the folder of ${shownLine(partsInWords(parts))}, so no deadline or adjustment is taken from it.`,
    );
    return undefined;
  }
  const choices = choicesAmong(memory.choices, INHERITED);
  // Without a deadline, a roster that an old version didn't record can't change a total.
  const unnamed = choices.due === undefined ? [] : (memory.unnamed ?? []);
  return {
    folder,
    memory: { choices, fromSettings: memory.fromSettings, unnamed, carried: adjustmentsOf(before.grades) },
  };
}

function asksFor(
  { labs, hunt, forget = [] }: MemoryAsked,
  parts: readonly string[],
  oldHunt: string | undefined,
): boolean {
  if (hunt !== undefined) return oldHunt !== undefined && assignmentFrom(hunt).hunt === oldHunt;
  if (labs === undefined) return oldHunt === undefined && !forget.includes("labs");
  return partsOf(chooseScenarios(labs), undefined).join() === parts.join();
}
