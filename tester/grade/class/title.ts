/** The title of a downloaded assignment says which lab parts to grade, as the header of a gradebook's column does. */
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { chooseScenarios, labsIn } from "../../course/choose-tests";
import { describeParts } from "../folder/one-assignment";
import { readTitle } from "../formats/gradebook-targets";
import type { Choices } from "../options";
import { inQuotes } from "../roster/table/sheet";
import { shellWord } from "../students/match/match";

/**
 * Returns the lab parts to grade: the chosen ones, or else those that the title names.
 *
 * @param courseParts the lab parts in the course's settings
 * @throws UsageError if the chosen parts contradict the title, or if nothing says which to grade
 */
export function labsForTitle(
  title: string,
  { labs, gradebookColumn }: Choices,
  courseParts: readonly string[],
): readonly string[] {
  if (labs === undefined) return inferParts(title, courseParts);
  const graded = labsIn(chooseScenarios(labs));
  const { parts, isByLetter, namesSeveral } = readTitle(title, graded);
  // A protocol's own part, such as `px-1`, may be added to any lab.
  const hasOthers = graded.some((lab) => /^\d/.test(lab) && !parts.includes(lab));
  const isCovered =
    isByLetter && !namesSeveral
      ? parts.every((lab) => graded.includes(lab))
      : parts.some((lab) => graded.includes(lab));
  if (parts.length === 0 || (isCovered && !hasOthers) || gradebookColumn !== undefined) return labs;
  throw new UsageError(
    shownLine(
      `The assignment ${inQuotes(title)} is for ${describeParts(parts)}, but you are grading ${describeParts(graded)}. Correct --labs, or confirm the assignment with --gradebook-column ${shellWord(title)}.`,
    ),
  );
}

function inferParts(title: string, courseParts: readonly string[]): readonly string[] {
  const { parts, isByLetter, namesSeveral, isClear } = readTitle(title, courseParts);
  // A course may leave out some parts of a lab.
  const taught = parts.filter((lab) => courseParts.includes(lab));
  if (isClear) return isByLetter || taught.length === 0 ? parts : taught;
  if (courseParts.length === 1 && !namesSeveral && (parts.length === 0 || taught.length > 0)) return courseParts;
  throw new UsageError(
    shownLine(
      `The assignment's title, ${inQuotes(title)}, doesn't say which of the course's lab parts to grade. Name them with --labs, as in --labs ${parts.at(0) ?? courseParts[0]}.`,
    ),
  );
}
