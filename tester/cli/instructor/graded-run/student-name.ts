/** Lets `--grades DIR NAME` accept a student's name, id or login instead of the submission's name. */
import { join } from "node:path";
import { shownLine } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import { classListIn } from "../../../grade/folder/graded-names";
import { folderWithin } from "../../../grade/folder/older-folders";
import { showName } from "../../../submission/file-name";
import { sayAside } from "../../say";

/** Returns the submission of the student with this name, id or login, or `name` unchanged if there is none. @throws UsageError */
export function submissionCalled(grades: string, name: string): string {
  const all = join(grades, "submissions");
  const list = classListIn(grades);
  for (const caution of list.cautionFor(name)) sayAside(shownLine(caution));
  if (folderWithin(all, name) !== undefined) return name;
  const meant = list.meantBy(name);
  if ("objection" in meant && meant.isUnknown) return name;
  if ("objection" in meant) throw new UsageError(`"${name}" ${meant.objection}.`);
  const names = meant.entries.map(({ submission }) => submission);
  if (names.length === 1) return names[0];
  throw new UsageError(`"${name}" has several submissions: name one of ${names.map(showName).join(", ")}.`);
}
