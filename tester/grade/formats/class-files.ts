/** Writes a whole class's grades in one of the platforms' formats. */
import { folderName } from "../candidate/folder-name";
import { pageNameOf, type Grade } from "../result";
import { splitByMember } from "../students/own-grade";
import { canWrite, formatGrade, formatOf, redactForStudents, type FormatContext, type FormatName } from "./formats";

/**
 * Returns one file per submission and per member with a grade of her own, or one for the whole class if the format
 * supports that. Names are relative to its folder.
 */
export function formatClassFiles(
  name: FormatName,
  stored: readonly Grade[],
  context: FormatContext,
): { name: string; text: string }[] {
  const grades = splitByMember(stored);
  const { ending, formatClass } = formatOf(name);
  if (formatClass !== undefined) {
    return [
      { name: `${name}.${ending}`, text: formatClass(grades.map((grade) => redactForStudents(name, grade, context))) },
    ];
  }
  const writable = grades.filter((grade) => canWrite(name, grade));
  return writable.map((grade) => ({
    name: `${folderName(pageNameOf(grade))}.${ending}`,
    text: formatGrade(name, grade, context),
  }));
}
