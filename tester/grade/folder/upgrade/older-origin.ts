/** Converts what a graded folder of version 0.12 saved about its download. */
import { indexBy } from "../../../base/index-by";
import type { ClassFile, Origin } from "../../platforms/downloaded/class-file";

/** Version 0.12 saved no folders or teams. A student's saved version still shows which submission was hers. */
export function withFolders(before: Omit<Origin, "maximum">, now: ClassFile): typeof before {
  if (before.students.some(({ team }) => team !== undefined)) return before;
  const saved = indexBy(before.students, "version");
  const submissions = [...Map.groupBy(now.submissions, ({ version }) => version)].flatMap(([version, same]) =>
    same.length === 1 && saved.has(version) ? same : [],
  );
  const students = before.students.map((student) => {
    const folder = submissions.find(({ version }) => version === student.version)?.folder;
    return { ...student, folder, team: folder && now.students.find((each) => each.folder === folder)?.team };
  });
  return { ...before, students, submissions };
}
